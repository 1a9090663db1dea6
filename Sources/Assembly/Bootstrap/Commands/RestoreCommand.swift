internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import LocalVolumes
internal import Logging
internal import Wire

/// `martlet restore`: a control plane from a backup, in place or on another machine.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Start a control plane from a backup, on this or on another machine.",
        discussion: """
            A node that is on this machine is stopped with its pods, and its store and keys are moved aside. Its \
            volumes and images stay. Volumes that only the backup has are restored. A machine that is no node of the \
            backup's cluster takes the name of the backup's node, to which those volumes are bound.

            The control plane is the store's only member; further ones join it. Address ranges, DNS domain, feature \
            gates, ingress and load balancer settings, and the API server's flags are those of the backup.
            """
    )

    @Argument(help: "The archive that `martlet backup` made.") var path: String
    @Option(help: "The file with the key of an encrypted backup.") var keyFile: String?
    @Flag(help: "Also restore the volumes that this machine still has; their present data are moved aside.")
    var volumes = false
    @Option(help: "HOST[:PORT] in place of the backup's load balancer and virtual IP; this node's IP for neither.")
    var controlPlaneEndpoint: ControlPlaneEndpoint?
    @Option(help: "A virtual IP in place of the backup's.") var controlPlaneVip: String?
    @OptionGroup var cluster: ClusterFlags
    @OptionGroup var backup: BackupSchedule.Flags
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let own = try self.cluster.options()
        let (console, logger) = (Console(), self.logging.logger())
        let installed = try await self.installedNode(own)
        let snapshot = "\(ClusterLayout(own).store).db"
        defer { try? Files.remove(snapshot) }
        let archive = try await console.step("archive") {
            try BackupArchive(path: self.path, key: self.keyFile.map(BackupKey.init), unpackingSnapshotTo: snapshot)
        }
        let plan = try self.plan(archive, own: own, installed: installed)
        var flags = try self.flags(self.machineFlags(own, installed), archive.flags, installed: installed)
        flags["--node-name"] = plan.nodeName
        let options = try ClusterOptions(flags: flags)
        if options.endpoint != nil { try options.checkIsOnNetwork() }
        try self.checkGivenFlags(own, against: options)
        if plan.nodeName != own.nodeName, plan.nodeName != installed?.nodeName {
            let reason = archive.volumes.isEmpty ? "; --node-name chooses another" : ", to which its volumes are bound"
            console.line("This machine takes the backup's node name \(plan.nodeName)\(reason).")
        }
        if let installed {
            for line in Self.differences(of: archive, options, from: installed) { console.line(line) }
            try await self.confirmReplacing(installed, console: console, logger: logger)
        }
        try await Restoration(
            archive: archive,
            snapshot: snapshot,
            plan: plan,
            flags: flags,
            installed: installed,
            console: console,
            logger: logger
        ).run(as: options)
        try await BackgroundProcess(layout: ClusterLayout(options), console: console).start(options.upArguments)
        try await Self.report(plan, options, console: console, logger: logger)
    }

    /// The options of the node on this machine. Without one, the machine is checked and its directories are claimed.
    private func installedNode(_ own: ClusterOptions) async throws -> ClusterOptions? {
        let layout = ClusterLayout(own)
        let installed = try? InstalledNode.options(in: own.dataDirectory)
        guard installed?.localNodes == nil else {
            let remedy = "restore one of its control planes with `martlet node exec`, or choose another --data-dir"
            throw BootstrapError(.badOption, "\(own.dataDirectory) holds a cluster of --nodes: \(remedy)")
        }
        // A marker that is lost or cannot be read any more must not keep the node from being stopped.
        if Files.exists(layout.pki) || layout.hasStore { return installed ?? own }
        if let installed, ProcessLock.holder(path: ClusterLayout(installed).pidFile) != nil { return installed }
        try await Preflight(options: own, replacesCluster: true).checkAndClaim()
        return nil
    }

    private func plan(_ archive: BackupArchive, own: ClusterOptions, installed: ClusterOptions?) throws -> RestorePlan {
        let layout = ClusterLayout(own)
        let isMember = installed?.isWorker == true || archive.keys.isOfCluster(in: layout.pki)
        return try RestorePlan(
            formerName: archive.flags["--node-name"] ?? own.nodeName,
            givenName: self.cluster.nodeName == nil ? nil : own.nodeName,
            ownName: isMember ? installed?.nodeName : nil,
            saved: archive.volumes,
            present: VolumeDirectory(root: layout.volumes).items(),
            replacesVolumes: self.volumes
        )
    }

    /// The names of the flags on the command line.
    private var givenFlags: Set<Substring> {
        Set(CommandLine.arguments.map { $0.prefix { $0 != "=" } }.map { ClusterFlags.aliases[$0] ?? $0 })
    }

    /// Throws if the backup overrides a flag of the command line.
    private func checkGivenFlags(_ own: ClusterOptions, against restored: ClusterOptions) throws {
        let (given, asked) = (self.givenFlags, own.flags)
        for (name, value) in restored.sharedFlags.sorted(by: { $0.key < $1.key }) where given.contains(name[...]) {
            guard let wanted = asked[name], wanted != value else { continue }
            throw BootstrapError(
                .badOption,
                "the backup has \(name) \(value), not \(wanted): leave the flag out. Nothing was changed"
            )
        }
    }

    /// Says how the backup's cluster differs from that of the control plane on this machine.
    private static func differences(
        of archive: BackupArchive,
        _ restored: ClusterOptions,
        from installed: ClusterOptions
    ) -> [String] {
        let pki = ClusterLayout(installed).pki
        guard let keys = try? SharedKeys(directory: pki) else { return [] }
        guard archive.keys.isOfCluster(in: pki) else {
            return ["Warning: the backup is of another cluster than this one."]
        }
        let (before, after) = (installed.sharedFlags, restored.sharedFlags)
        var lines = Set(before.keys).union(after.keys).sorted().filter { before[$0] != after[$0] }.map {
            "The flag \($0) changes from \(before[$0] ?? "its default") to \(after[$0] ?? "its default")."
        }
        if keys.files["ca.key"] != archive.keys.files["ca.key"] {
            lines.append(
                "Warning: the backup has an older CA than the cluster. All kubeconfigs must be made anew, and every "
                    + "other node must be stopped and joined again with --trust-new-ca."
            )
        }
        return lines
    }

    /// Throws while other control planes go on with the cluster, which would then exist twice.
    private func confirmReplacing(_ installed: ClusterOptions, console: Console, logger: Logger) async throws {
        if let membership = try? StoreMembership(installed, logger: logger), !membership.others.isEmpty {
            let names = membership.others.map(\.name).sorted().joined(separator: ", ")
            guard await membership.healthyCount(of: membership.others.map(\.url)) == 0 else {
                throw BootstrapError(
                    .badOption,
                    "the store has a quorum, so nothing was changed. To take the whole cluster back to the backup, "
                        + "run `martlet stop` on \(names) first. To repair only this control plane, run `martlet stop` "
                        + "here, and the line that `martlet certs upload` prints there"
                )
            }
            console.line("The control planes \(names) must stay off until `martlet join` has added them anew.")
        }
        console.line("This stops \(installed.nodeName) with its pods, and takes all objects back to the backup.")
        try self.confirmation.ask(console, refusal: "nothing was changed")
    }

    /// Says what the operator has to know about the restored cluster's volumes, backups and other nodes.
    private static func report(
        _ plan: RestorePlan,
        _ options: ClusterOptions,
        console: Console,
        logger: Logger
    ) async throws {
        let (volumes, nodes) = try await KubernetesClient.with(kubeconfig: options.kubeconfigPath, logger: logger) {
            (try await $0.list(CoreV1.PersistentVolume.self).items, try await $0.list(CoreV1.Node.self).items)
        }
        if !plan.kept.isEmpty {
            console.line("The volumes on this machine kept their present data; --volumes takes the backup's instead.")
        }
        let present = try VolumeDirectory(root: ClusterLayout(options).volumes).items()
        for warning in plan.warnings(about: volumes, present: present) { console.line("Warning: \(warning).") }
        let others = nodes.map(\.metadata.name).filter { $0 != options.nodeName }
        guard !others.isEmpty else { return }
        console.line(
            """

            The backup has other nodes: \(others.joined(separator: ", ")). Workers that still run come back by \
            themselves if this machine has an address of a former control plane, and the CA is the same. Otherwise run \
            `martlet stop` on each, and the line of `martlet token create --node-name NAME --print-join-command`. For \
            a node that is gone for good, `kubectl delete node NAME` has its pods replaced.
            """
        )
    }

    /// The flags that describe this machine: those of the command line, and for the rest those of its present node.
    private func machineFlags(_ own: ClusterOptions, _ installed: ClusterOptions?) -> [String: String] {
        guard let installed else { return own.flags }
        let (given, present) = (self.givenFlags, installed.flags)
        var flags = own.flags
        // Without it, every node could read the TLS keys again.
        let selector = "--ingress-node-selector"
        if !given.contains(selector[...]) { flags[selector] = present[selector] }
        for name in own.flags.keys where !given.contains(name[...]) && !ClusterOptions.clusterWideFlags.contains(name) {
            flags[name] = present[name] ?? flags[name]
        }
        if installed.hasCloudProvider, !given.contains("--cloud-provider") { flags["--cloud-provider"] = "external" }
        return flags
    }

    /// The flags to save: this machine's, and over them those that all of the backup's control planes had.
    private func flags(
        _ own: [String: String],
        _ saved: [String: String],
        installed: ClusterOptions?
    ) throws -> [String: String] {
        let former = try ClusterOptions(flags: saved)
        var flags = own.merging(former.controlPlaneFlags) { _, former in former }
        flags.merge(saved.filter { ClusterOptions.clusterWideFlags.contains($0.key) }) { _, former in former }
        let schedule = try self.backup.schedule() ?? installed?.backupSchedule ?? former.backupSchedule
        flags.merge(schedule?.flags ?? [:]) { _, own in own }
        flags["--has-store"] = "true"
        // A node keeps an address that was saved for it, as long as the machine has it.
        let pinned = SavedFlags(dataDirectory: self.cluster.dataDir).flags
        let isThere = try installed.map { try HostLinks().link(withAddress: $0.nodeAddress) != nil } ?? false
        let address =
            self.cluster.nodeIP ?? (isThere && installed?.families == former.families ? pinned["--node-ip"] : nil)
        // The node's address is of the backup's IP family, which may not be this machine's first.
        flags["--node-ip"] = address
        let node = try ClusterOptions(flags: flags.filter { $0.key != "--control-plane-vip" })
        flags["--node-ip"] = node.flags["--node-ip"]
        if self.controlPlaneEndpoint != nil || self.controlPlaneVip != nil {
            flags["--control-plane-vip"] = self.controlPlaneVip
            flags["--control-plane-endpoint"] =
                self.controlPlaneEndpoint?.description
                ?? self.controlPlaneVip.map { "\($0.asURLHost):\(former.securePort)" }
        } else if former.endpoint == nil {
            flags["--node-ip"] = address
        } else if former.endpoint == former.ownEndpoint {
            flags["--control-plane-endpoint"] = node.ownEndpoint.description
        }
        return flags
    }
}
