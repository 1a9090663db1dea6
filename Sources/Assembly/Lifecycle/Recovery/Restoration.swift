internal import Backup
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Store
internal import Supervision

/// Replaces the node on this machine with a verified backup, without deleting any of that node's data.
///
/// The new store and volumes are written beside the old ones first, so that a failure up to then changes nothing. After
/// a later failure the restore can be repeated.
struct Restoration {
    let archive: BackupArchive
    /// The path of the archive's unpacked snapshot.
    let snapshot: String
    let volumes: VolumeRestoration
    /// The settings of the restored node.
    let configuration: ClusterConfiguration
    /// The options of the node that is on this machine now, if there is one.
    let installed: ClusterOptions?
    let operation: NodeOperation
    let console: Console
    let logger: Logger

    /// Restores the node's files, and leaves the node ready to be started.
    func run(as options: ClusterOptions) async throws {
        let layout = ClusterLayout(options)
        let store = try StoreDirectory(layout)
        defer {
            try? Files.removeTree(store.staging)
            self.volumes.discardStaged()
        }
        try await self.operation.begin("unpack the backup", leaving: .settled)
        try await self.console.step("revision \(self.archive.revision)") { try self.stage(store, as: options) }
        try await self.volumes.stage(console: self.console)
        if let installed {
            try await self.operation.begin("stop the node")
            // Otherwise a pod that is not in the backup could share its volume with a restored pod.
            let plan = try ResetPlan(installed)
            try await ClusterTeardown(options: installed, plan: plan, console: self.console, logger: self.logger)
                .stopWithPods()
        }
        try await Preflight(options: options, replacesCluster: true).check()
        try OwnedDirectory.state(options).claim(for: options.record)
        try await self.operation.begin("replace the store and volumes", leaving: .halfway)
        try await ProcessLock(reserving: layout.pidFile).holding {
            try self.replace(store, as: options, now: SystemWallClock().now())
            self.volumes.adopt(console: self.console)
        }
    }

    /// Loads the snapshot, and verifies its hash meanwhile.
    private func stage(_ store: StoreDirectory, as options: ClusterOptions) throws {
        do {
            try store.stage(self.snapshot, as: options)
            try Files.replace(ClusterLayout.restoreMark(in: store.staging), with: [])
        } catch let error as SnapshotError where [.missingHash, .wrongHash, .damaged].contains(error.code) {
            throw BackupReader.damage(of: self.archive.file.path, error)
        }
    }

    private func replace(_ store: StoreDirectory, as options: ClusterOptions, now: Instant) throws {
        let layout = ClusterLayout(options)
        if let aside = try store.retire(keys: layout.pki, record: self.installed?.record ?? NodeRecord(), now: now) {
            let kept = self.installed?.isWorker == true ? "keys" : "store and its keys"
            self.console.about(.restoredData).line("The former \(kept) are kept in \(aside).")
        }
        // With these flags `martlet up` refuses to start until there is a store again.
        try self.configuration.save()
        try DataDiskRecord.beginAnew(options)
        try OwnedDirectory.data(options).claim(for: options.record)
        try layout.otherMembers.update([])
        try WorkerIdentity(options: options, logger: self.logger).forget()
        try self.archive.keys.write(to: layout.pki)
        try store.adoptStaged()
    }
}
