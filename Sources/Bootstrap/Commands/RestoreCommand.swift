internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Store
internal import Wire

/// `martlet restore`: a control plane from a backup, on any machine.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Start a control plane from a backup, on this or on another machine.",
        discussion: """
            It is the store's only member; further control planes join it. Address ranges, DNS domain, feature gates, \
            the schedule of backups and the API server's flags are those of the backup.
            """
    )

    /// More revisions than any cluster writes between two backups: clients that outlive it find theirs compacted.
    private static let revisionBump: Int64 = 1_000_000_000

    @Argument(help: "The archive that `martlet backup` made.") var path: String
    @Option(help: "HOST[:PORT] in place of the backup's load balancer and virtual IP; this node's IP for neither.")
    var controlPlaneEndpoint: ControlPlaneEndpoint?
    @Option(help: "A virtual IP in place of the backup's.") var controlPlaneVip: String?
    @OptionGroup var cluster: ClusterFlags
    @OptionGroup var backup: BackupSchedule.Flags
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let own = try self.cluster.options()
        let (layout, console) = (ClusterLayout(own), Console())
        guard !layout.hasStore, !Files.exists(layout.kubeletKubeconfig) else {
            throw BootstrapError(.badOption, "this machine is in a cluster: `martlet reset` deletes that for good")
        }
        try await Preflight(options: own).checkAndClaim()
        let snapshot = "\(layout.store).db"
        defer { try? Files.remove(snapshot) }
        let archive = try await console.step("archive") {
            try BackupArchive(path: self.path, unpackingSnapshotTo: snapshot)
        }
        let flags = try self.flags(own, archive.flags)
        let options = try ClusterOptions(flags: flags)
        if options.endpoint != nil { try options.checkIsOnNetwork() }
        try await Preflight(options: options).checkAndClaim()
        try SavedFlags(dataDirectory: options.dataDirectory).write(flags)
        try archive.keys.write(to: layout.pki)
        var restore = StoreRestore(path: snapshot, dataDirectory: layout.store)
        restore.revisionBump = Self.revisionBump
        restore.identity.name = options.nodeName
        restore.identity.peerURLs = [options.storePeerURL]
        restore.identity.initialCluster = "\(options.nodeName)=\(options.storePeerURL)"
        restore.identity.clusterToken = BootstrapToken().text
        _ = try await console.step("revision \(archive.revision)") { try restore.run() }
        try await BackgroundProcess(layout: layout, console: console).start(options.upArguments)
        let others = try await KubernetesClient.with(kubeconfig: options.kubeconfigPath, logger: self.logging.logger())
        {
            try await $0.list(CoreV1.Node.self).items.map(\.metadata.name).filter { $0 != options.nodeName }
        }
        guard !others.isEmpty else { return }
        console.line(
            """

            The backup has other nodes. Workers that still run come back by themselves if this machine has an address \
            of a former control plane; else run `martlet stop` and the line of `martlet token create \
            --print-join-command` on them. Delete those that are gone, and no others, so that their pods are replaced:

            kubectl delete node \(others.joined(separator: " "))
            """
        )
    }

    /// The flags to save: this machine's, and over them those that all of the backup's control planes had.
    private func flags(_ own: ClusterOptions, _ saved: [String: String]) throws -> [String: String] {
        let former = try ClusterOptions(flags: saved)
        var flags = own.flags.merging(former.controlPlaneFlags) { _, former in former }
        flags.merge(saved.filter { ClusterOptions.clusterWideFlags.contains($0.key) }) { _, former in former }
        flags.merge(try (self.backup.schedule() ?? former.backupSchedule)?.flags ?? [:]) { _, own in own }
        flags["--has-store"] = "true"
        // The node's address is of the backup's IP family, which may not be this machine's first.
        flags["--node-ip"] = self.cluster.nodeIP
        let node = try ClusterOptions(flags: flags.filter { $0.key != "--control-plane-vip" })
        flags["--node-ip"] = node.flags["--node-ip"]
        if self.controlPlaneEndpoint != nil || self.controlPlaneVip != nil {
            flags["--control-plane-vip"] = self.controlPlaneVip
            flags["--control-plane-endpoint"] =
                self.controlPlaneEndpoint?.description
                ?? self.controlPlaneVip.map { "\($0.asURLHost):\(former.securePort)" }
        } else if former.endpoint == nil {
            flags["--node-ip"] = self.cluster.nodeIP
        } else if former.endpoint == former.ownEndpoint {
            flags["--control-plane-endpoint"] = node.ownEndpoint.description
        }
        return flags
    }
}
