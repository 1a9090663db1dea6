internal import Backup
internal import Core
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision

/// The restore of a worker's backup, which holds only volumes: on that worker, or on a machine that is to replace it.
struct WorkerRestore {
    /// The settings that say which node is meant. No other has a meaning here.
    private static let locating = NodeSettings.locating + [NodeSettings.descriptor(\.node.$name)]

    let path: String
    let key: BackupKey?
    /// True if the backup also replaces the volumes that the machine still has.
    let replaces: Bool
    let confirmation: Confirmation
    let operation: NodeOperation
    let console: Console
    let logger: Logger

    /// Puts the volumes back. The node is stopped meanwhile only if volumes that it has are replaced.
    func run(_ configuration: ClusterConfiguration) async throws {
        let given = configuration.commandLine
        if let flag = given.entries.keys.filter({ !Self.locating.contains($0) }).min()?.flag {
            throw BootstrapError(.badOption, "\(self.path) holds only the volumes of a worker: leave out \(flag)")
        }
        let file = try await self.console.step("archive") {
            try BackupFile(path: self.path, key: self.key, snapshot: nil)
        }
        if let warning = file.keyWarning { self.console.warning(warning) }
        for defect in await file.defects() { self.console.warning("the backup is incomplete: \(defect).") }
        let directory = configuration.dataDirectory
        let last = try? InstalledNode.options(in: directory)
        if let cluster = last.flatMap(LocalCluster.init) {
            return try await self.run(on: cluster.node(named: file.nodeName))
        }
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
        if wasRunning { try await nodeToStop?.startInBackground(console: self.console, logger: self.logger) }
        if installed.flatMap({ ProcessLock.holder(path: ClusterLayout($0).pidFile) }) != nil {
            try await volumes.awaitActivation(console: self.console)
        }
        if let failure = VolumeRestoration.failure(among: [volumes]) { throw failure }
    }

    private static func stopWarning(for node: String) -> ConsoleEvent {
        ConsoleEvent(.text, "This stops \(node) with its pods, and takes its volumes back to the backup.")
    }

    private func confirm(_ warnings: [ConsoleEvent]) throws {
        guard !warnings.isEmpty else { return }
        warnings.forEach(self.console.emit)
        try self.confirmation.ask(self.console, ifDeclined: "nothing was changed")
    }

    private func stop(_ node: ClusterOptions) async throws {
        try await ClusterTeardown(options: node, plan: ResetPlan(node), console: self.console, logger: self.logger)
            .stopWithPods()
        // After a reboot, there is no directory for the lock.
        try OwnedDirectory.state(node).claim(for: node.record)
    }

    /// Runs the command on a local node.
    private func run(on node: LocalNode) async throws {
        if self.replaces { try self.confirm([Self.stopWarning(for: node.name)]) }
        // The node's own journal has the steps.
        try await self.operation.begin(node.name, leaving: .settled)
        let arguments =
            ["restore", Files.absolute(self.path), "--force", "--data-dir", node.options.dataDirectory]
            + (try self.key?.flags() ?? [])
            + (self.replaces ? ["--volumes"] : [])
        try await node.martlet(arguments).filter(\.isOutcomeOfRestore).forEach(self.console.emit)
    }
}
