internal import Backup
internal import Core
internal import Lifecycle
internal import Linux
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings

/// The restore of a cluster of local nodes: all stop, the control plane that made the backup is restored, and the
/// others join it again. Each keeps its images, and gets the volumes back that only the backup has.
struct LocalRestore {
    /// The settings that the nodes' machines and the host's process were made for.
    private static let fixed = [
        NodeSettings.descriptor(\.networking.$podCIDRs), NodeSettings.descriptor(\.networking.$serviceCIDRs),
        NodeSettings.descriptor(\.apiServer.$port),
    ]

    let cluster: LocalCluster
    let request: NodeRestore
    let operation: NodeOperation

    /// Has the worker that made the backup restore its volumes.
    func restoreWorker(_ configuration: ClusterConfiguration) async throws {
        let restore = WorkerRestore(self.request, as: self.operation)
        let file = try await restore.verifiedFile(given: configuration.commandLine)
        let node = try self.cluster.node(named: file.nodeName)
        if self.request.volumes { try restore.confirm([WorkerRestore.stopWarning(for: node.name)]) }
        // The node's own journal has the steps.
        try await self.operation.begin(node.name, leaving: .settled)
        let arguments =
            try self.command(replacesVolumes: self.request.volumes) + ["--data-dir", node.options.dataDirectory]
        try await node.martlet(arguments).filter(\.isOutcomeOfRestore).forEach(Console().emit)
    }

    private func command(replacesVolumes: Bool) throws -> [String] {
        let key = try self.request.key?.flags() ?? []
        return ["restore", Files.absolute(self.request.path), "--force"] + key + (replacesVolumes ? ["--volumes"] : [])
    }

    /// Restores the cluster and starts it. Nothing is stopped before the archive has been verified.
    func restoreCluster(_ configuration: ClusterConfiguration) async throws {
        let console = Console()
        var configuration = configuration
        configuration.forgetLostAddress()
        // The nodes would find a fault in the settings only after all have been stopped.
        _ = try configuration.options()
        var given = configuration.commandLine
        given[\.$dataDirectory] = nil
        let own = self.cluster.options.document
        if let flag = given.entries.keys.filter({ given.value(of: $0) != own.value(of: $0) }).min()?.flag {
            throw BootstrapError(.badOption, "a cluster of --nodes keeps its settings in a restore: leave out \(flag)")
        }
        // A node reads the key again, once all have been stopped.
        _ = try self.request.key?.flags()
        let snapshot = ClusterLayout(self.cluster.options).unpackedSnapshot
        let archive = try await console.step("archive") {
            defer { try? Files.remove(snapshot) }
            return try BackupArchive(
                path: self.request.path,
                key: self.request.key,
                unpackingSnapshotTo: snapshot
            )
        }
        try await archive.warnOfDefects(on: console, replacesNode: true)
        let node = try self.node(for: archive)
        let others = try self.volumesOfOthers(in: archive.file)
        let installed = (try? InstalledNode.options(in: node.options.dataDirectory)) ?? node.options
        let restored = try ClusterOptions(archive.record)
        var record = installed.record
        record.settings.remove { $0.scope.isShared && !$0.isAt("controlPlane") }
        record.settings.merge(restored.sharedSettings)
        try NodeRestore.checkCanStart(ClusterOptions(record))
        NodeRestore.differences(of: archive, restored, from: installed, rejoinsNodes: true).forEach(console.emit)
        let scope = RestorePlan.scope(replacesVolumes: self.request.volumes)
        console.line("This stops all nodes with their pods, and takes \(scope) back to the backup.")
        try self.request.confirmation.ask(console, ifDeclined: "nothing was changed")
        try await self.operation.begin("unpack the backup", leaving: .settled)
        defer { for volumes in others { volumes.discardStaged() } }
        for volumes in others { try await volumes.stage(console: console) }
        try await self.operation.begin("stop the nodes")
        try await console.step("pods of the nodes") { try await self.cluster.stopPods() }
        try await console.step("nodes") { try await self.cluster.stop() }
        try await console.step("network") { try await self.cluster.makeNetwork(console: console) }
        for node in self.cluster.nodes { try await self.cluster.powerOn(node) }
        let (report, failure) = try await console.step(node.name) {
            try await self.restore(node, replacesVolumes: self.request.volumes && !archive.volumes.isEmpty)
        }
        report.filter(\.isOutcomeOfRestore).forEach(console.emit)
        for volumes in others { volumes.adopt(console: console) }
        for worker in self.cluster.nodes where !worker.isControlPlane { try BackupSeries.end(of: worker.options) }
        let wasTold = report.contains { $0.topic == .keptVolumes }
        if !self.request.volumes, others.contains(where: { !$0.present.isEmpty }), !wasTold {
            console.emit(RestorePlan.keptNote)
        }
        try await self.operation.begin("join the other nodes", leaving: .unstartable)
        try await self.cluster.join(self.cluster.nodes.filter { $0.name != node.name }, through: node, console: console)
        try await self.operation.finish()
        for volumes in others { try await volumes.awaitActivation(console: console) }
        try self.cluster.announce(on: console)
        let failures = [failure, VolumeRestoration.failure(among: others)].compactMap { $0?.message }
        guard failures.isEmpty else { throw BootstrapError(.file, failures.joined(separator: "\n")) }
    }

    /// Returns the control plane that made the backup. Throws if the backup does not fit the cluster.
    private func node(for archive: BackupArchive) throws -> LocalNode {
        let name = archive.file.nodeName
        guard let node = self.cluster.nodes.first(where: { $0.name == name && $0.isControlPlane }) else {
            let text = "the backup was made on \(name), which is no control plane of this cluster of --nodes"
            throw BootstrapError(.badOption, "\(text): restore it in another --data-dir. Nothing was changed")
        }
        let differences = self.cluster.options.document.differences(from: archive.record.settings, among: Self.fixed)
        guard differences.isEmpty else {
            let remedy = "restore it into a cluster that `martlet up --nodes` has made with the backup's values"
            throw BootstrapError(.badOption, "in this cluster \(differences.joined(separator: "; ")): \(remedy)")
        }
        return node
    }

    /// Plans the restore of the volumes of all nodes but the one that made the backup, which restores its own.
    private func volumesOfOthers(in file: BackupFile) throws -> [VolumeRestoration] {
        guard !self.request.volumes || !file.nodesWithVolumes.isEmpty else {
            throw BootstrapError(.badOption, "the backup holds no volumes: leave out --volumes. Nothing was changed")
        }
        return try file.nodesWithVolumes.filter { $0 != file.nodeName }.map { name in
            guard let node = self.cluster.nodes.first(where: { $0.name == name }) else {
                let text = "the backup has volumes of \(name), which this cluster lacks"
                throw BootstrapError(.badOption, "\(text): \(command: .addNode) adds a node. Nothing was changed")
            }
            let root = ClusterLayout(node.options).volumes
            return try VolumeRestoration(from: file, of: name, into: root, replaces: self.request.volumes)
        }
    }

    /// Runs `martlet restore` on the node, and returns its events. From the moment that its store is replaced
    /// until the others have joined, their stores are another cluster's, so they must not be started.
    /// - Returns: also its error if it has restored the store but not all volumes, which must not hold up the others.
    private func restore(_ node: LocalNode, replacesVolumes: Bool) async throws -> ([ConsoleEvent], BootstrapError?) {
        let endpoint =
            self.cluster.virtualIP.map { "--control-plane-vip=\($0)" }
            ?? "--control-plane-endpoint=\(node.options.ownEndpoint)"
        let arguments = try self.command(replacesVolumes: replacesVolumes) + [endpoint] + node.ownArguments
        let identity = "\(ClusterLayout(node.options).store)/identity"
        let store = Files.identity(of: identity)?.inode
        try await self.operation.begin("restore \(node.name)", leaving: .unstartable)
        do {
            return (try await node.martlet(arguments), nil)
        } catch let error as BootstrapError
            where Files.identity(of: identity)?.inode != store && node.isServing(try? HostLinks())
        {
            return ([], error)
        } catch  where !self.operation.followsUnstartable && Files.identity(of: identity)?.inode == store {
            self.operation.withdraw()
            try? await OperationJournal(dataDirectory: node.options.dataDirectory).withdraw(.restore)
            throw BootstrapError(
                .process,
                "\(error)\nNothing was restored. \(command: .up()) starts the cluster as it was"
            )
        }
    }
}
