internal import Core
internal import Linux
internal import LocalVolumes
internal import Logging

/// Replaces the node on this machine with a verified backup, without deleting any of that node's data.
///
/// The new store and volumes are written beside the old ones first, so that a failure up to then changes nothing. After
/// a later failure the restore can be repeated.
struct Restoration {
    let archive: BackupArchive
    /// The path of the archive's unpacked snapshot.
    let snapshot: String
    let plan: RestorePlan
    /// The settings of the restored node.
    let configuration: ClusterConfiguration
    /// The options of the node that is on this machine now, if there is one.
    let installed: ClusterOptions?
    let console: Console
    let logger: Logger

    /// Restores the node's files, and leaves the node ready to be started.
    func run(as options: ClusterOptions) async throws {
        let layout = ClusterLayout(options)
        let (store, volumes) = (try StoreDirectory(layout), VolumeDirectory(root: layout.volumes))
        defer {
            try? Files.removeTree(store.staging)
            try? volumes.discardStaged()
        }
        try await self.console.step("revision \(self.archive.revision)") { try store.stage(self.snapshot, as: options) }
        if !self.plan.unpacked.isEmpty {
            try await self.console.step("volumes") {
                try volumes.stage(self.plan.unpacked) { try self.archive.unpack(volumes: self.plan.unpacked, in: $0) }
            }
        }
        if let installed {
            // Otherwise a pod that is not in the backup could share its volume with a restored pod.
            let plan = try ResetPlan(installed)
            try await ClusterTeardown(options: installed, plan: plan, console: self.console, logger: self.logger)
                .stopWithPods()
        }
        try await Preflight(options: options, replacesCluster: true).check()
        try OwnedDirectory.state(options).claim(flags: options.flags)
        try await ProcessLock(path: layout.pidFile).holding {
            let now = SystemWallClock().now()
            try self.replace(store, as: options, now: now)
            guard !self.plan.unpacked.isEmpty else { return }
            let aside = "\(volumes.root)/.replaced-\(now.secondsSinceEpoch)"
            try volumes.adopt(self.plan.unpacked, movingAsideTo: aside)
            if Files.exists(aside) { self.console.line("The former data of the volumes are kept in \(aside).") }
        }
    }

    private func replace(_ store: StoreDirectory, as options: ClusterOptions, now: Instant) throws {
        let layout = ClusterLayout(options)
        if let aside = try store.retire(keys: layout.pki, flags: self.installed?.flags ?? [:], now: now) {
            self.console.line("The former store and its keys are kept in \(aside).")
        }
        // With these flags `martlet up` refuses to start until there is a store again.
        try self.configuration.save()
        try OwnedDirectory.data(options).claim(flags: options.flags)
        try layout.otherMembers.write([])
        try Files.remove(layout.kubeletKubeconfig)
        try self.archive.keys.write(to: layout.pki)
        try store.adoptStaged()
    }
}
