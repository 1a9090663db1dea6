package import Backup
internal import Core
internal import Linux
internal import Logging
package import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Supervision

/// The restore of a worker's backup, which holds only volumes: on that worker, or on a machine that is to replace it.
package struct WorkerRestore {
    /// The settings that say which node is meant. No other has a meaning here.
    private static let locating = NodeSettings.locating + [NodeSettings.descriptor(\.node.$name)]

    private let request: NodeRestore
    private let operation: NodeOperation
    private let console = Console()

    /// True if the backup also replaces the volumes that the machine still has.
    private var replaces: Bool { self.request.volumes }

    /// Takes the archive and the choices of the command line, and the operation that owns the data directory.
    package init(_ request: NodeRestore, as operation: NodeOperation) {
        self.request = request
        self.operation = operation
    }

    /// Puts the volumes back. The node is stopped meanwhile only if volumes that it has are replaced.
    package func run(_ configuration: ClusterConfiguration) async throws {
        let given = configuration.commandLine
        let file = try await self.verifiedFile(given: given)
        let directory = configuration.dataDirectory
        let last = try? InstalledNode.options(in: directory)
        // A reset that keeps the volumes leaves the settings of the last start behind.
        let installed = last.flatMap { Files.exists(ClusterLayout($0).pki) ? $0 : nil }
        for name in [installed?.nodeName, given[\.node.$name]].compactMap(\.self) where name != file.nodeName {
            throw BootstrapError(
                .badOption,
                "the backup's volumes are bound to the node \(file.nodeName), and the node \(name) could not use them: "
                    + "restore them on \(file.nodeName), or on a machine that has not joined yet. Nothing was changed"
            )
        }
        try await self.restore(file, in: directory, installed: installed)
    }

    /// Reads the archive, and warns of its defects. Throws if a given setting has no meaning here.
    package func verifiedFile(given: NodeDocument) async throws -> BackupFile {
        if let flag = given.entries.keys.filter({ !Self.locating.contains($0) }).min()?.flag {
            throw BootstrapError(
                .badOption,
                "\(self.request.path) holds only the volumes of a worker: leave out \(flag)"
            )
        }
        let file = try await self.console.step("archive") {
            try BackupFile(path: self.request.path, key: self.request.key, snapshot: nil)
        }
        if let warning = file.keyWarning { self.console.warning(warning) }
        for defect in await file.defects() { self.console.warning("the backup is incomplete: \(defect).") }
        return file
    }

    private func restore(_ file: BackupFile, in directory: String, installed: ClusterOptions?) async throws {
        let name = file.nodeName
        let root = ClusterLayout.volumes(in: directory)
        let volumes = try VolumeRestoration(from: file, of: name, into: root, replaces: self.replaces)
        let nodeToStop = self.replaces && !volumes.present.isEmpty ? installed : nil
        let stopWarning = nodeToStop == nil ? nil : Self.stopWarning(for: name)
        let diskWarning = DataDiskRecord(dataDirectory: directory).warning.map { ConsoleEvent(.warning, $0) }
        try self.confirm([diskWarning, stopWarning].compactMap(\.self))
        try await self.operation.begin("unpack the backup", leaving: .settled)
        defer { volumes.discardStaged() }
        try await volumes.stage(console: self.console)
        try await self.operation.begin("put the volumes back")
        let wasRunning = nodeToStop.flatMap { ProcessLock.holder(path: ClusterLayout($0).pidFile) } != nil
        if let nodeToStop {
            try await self.stop(nodeToStop)
            try await ProcessLock(reserving: ClusterLayout(nodeToStop).pidFile).holding {
                try BackupSeries.end(of: nodeToStop)
                volumes.adopt(console: self.console)
            }
        } else {
            if let installed, !volumes.unpacked.isEmpty { try BackupSeries.end(of: installed) }
            volumes.adopt(console: self.console)
        }
        let summary = "Restored \(volumes.unpacked.count) of the volumes and snapshots of \(name) in \(root)."
        self.console.about(.restoredData).line(summary)
        if !self.replaces, !volumes.present.isEmpty { self.console.emit(RestorePlan.keptNote) }
        if installed == nil {
            self.console.line(
                "To use them, join this machine as \(name), with the line that "
                    + "\(command: .createToken(nodeName: name)) prints on a control plane."
            )
        }
        try await self.operation.finish()
        if wasRunning { try await nodeToStop?.startInBackground(console: self.console, logger: self.request.logger) }
        if installed.flatMap({ ProcessLock.holder(path: ClusterLayout($0).pidFile) }) != nil {
            try await volumes.awaitActivation(console: self.console)
        }
        if let failure = VolumeRestoration.failure(among: [volumes]) { throw failure }
    }

    /// Returns the line that precedes the question whether a node's volumes are to be replaced.
    package static func stopWarning(for node: String) -> ConsoleEvent {
        ConsoleEvent(.text, "This stops \(node) with its pods, and takes its volumes back to the backup.")
    }

    /// Prints the warnings, if there are any, and then asks whether to go on.
    package func confirm(_ warnings: [ConsoleEvent]) throws {
        guard !warnings.isEmpty else { return }
        warnings.forEach(self.console.emit)
        try self.request.confirmation.ask(self.console, ifDeclined: "nothing was changed")
    }

    private func stop(_ node: ClusterOptions) async throws {
        try await ClusterTeardown(
            options: node,
            plan: ResetPlan(node),
            console: self.console,
            logger: self.request.logger
        )
        .stopWithPods()
        // After a reboot, there is no directory for the lock.
        try OwnedDirectory.state(node).claim(for: node.record)
    }
}
