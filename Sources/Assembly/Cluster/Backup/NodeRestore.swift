internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import LocalVolumes
package import Logging

/// The start of a control plane from a backup (`martlet restore`). This type plans the restore and asks for
/// confirmation, and `Restoration` writes the files.
package struct NodeRestore {
    private let path: String
    private let keyFile: String?
    /// True if the backup also replaces the volumes that this machine still has.
    private let volumes: Bool
    private let confirmation: ConfirmationFlag
    private let logger: Logger

    /// Takes the path of the archive and the choices of the command line. Nothing is read before `run`.
    package init(path: String, keyFile: String?, volumes: Bool, confirmation: ConfirmationFlag, logger: Logger) {
        self.path = path
        self.keyFile = keyFile
        self.volumes = volumes
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Replaces the node on this machine, if there is one, and starts the restored control plane in the background.
    /// The backup of a worker only brings its volumes back.
    /// - Throws: `BootstrapError` if the archive is unusable, contradicts the settings, or the store has a quorum.
    package func run(_ configuration: ClusterConfiguration) async throws {
        let console = Console()
        let logger = self.logger
        if try BackupFile.isOfWorker(self.path, key: self.keyFile.map(BackupKey.init)) {
            return try await WorkerRestore(
                path: self.path,
                keyFile: self.keyFile,
                replaces: self.volumes,
                confirmation: self.confirmation,
                console: console,
                logger: logger
            ).run(configuration)
        }
        try await self.restoreControlPlane(configuration, console: console, logger: logger)
    }

    private func restoreControlPlane(_ configuration: ClusterConfiguration, console: Console, logger: Logger)
        async throws
    {
        var configuration = configuration
        let own = try Self.ownOptions(&configuration)
        if let cluster = (try? InstalledNode.options(in: own.dataDirectory)).flatMap(LocalCluster.init) {
            return try await LocalRestore(
                cluster: cluster,
                path: self.path,
                keyFile: self.keyFile,
                volumes: self.volumes,
                confirmation: self.confirmation
            ).run(configuration, console: console)
        }
        let installed = try await self.installedNode(own)
        let snapshot = "\(ClusterLayout(own).store).db"
        defer { try? Files.remove(snapshot) }
        let archive = try await console.step("archive") {
            let key = try self.keyFile.map(BackupKey.init)
            return try BackupArchive(path: self.path, key: key, unpackingSnapshotTo: snapshot, hashesSnapshot: false)
        }
        try await archive.warnOfFaults(on: console, replacesNode: installed != nil)
        let plan = try self.plan(archive, own: own, isNamed: configuration.isAsked("--node-name"), installed: installed)
        var flags = try Self.flags(configuration, own: own, backup: archive.flags)
        flags["--node-name"] = plan.nodeName
        let options = try ClusterOptions(flags: flags)
        if options.isMultiNode { try options.checkIsOnNetwork() }
        try Self.checkAskedFlags(configuration, own: own, against: options)
        try await RivalSearch(archive: archive, options: options, installed: installed, logger: logger).check()
        configuration.adopt(flags, insteadOf: own.flags)
        try configuration.assume(options.role)
        if archive.flags["--etcd-servers"] != nil {
            console.line("The backup is of an external etcd. The restored cluster has the built-in store instead.")
        }
        if own.backupSchedule == nil, archive.flags["--backup-dir"] != nil {
            console.line(Self.remark(onScheduleOf: options))
        }
        if plan.nodeName != own.nodeName, plan.nodeName != installed?.nodeName {
            let reason = archive.volumes.isEmpty ? "; --node-name chooses another" : ", to which its volumes are bound"
            console.line("This machine takes the backup's node name \(plan.nodeName)\(reason).")
        }
        if let installed {
            for line in Self.differences(of: archive, options, from: installed) { console.line(line) }
            try await self.announceReplacing(installed, console: console, logger: logger)
        }
        let diskWarning = DataDiskRecord(dataDirectory: options.dataDirectory).warning
        if let diskWarning { console.line(diskWarning) }
        if installed != nil || diskWarning != nil { try self.confirmation.ask(console, refusal: "nothing was changed") }
        try await Restoration(
            archive: archive,
            snapshot: snapshot,
            plan: plan,
            configuration: configuration,
            installed: installed,
            console: console,
            logger: logger
        ).run(as: options)
        try await BackgroundProcess(layout: ClusterLayout(options), console: console).start(
            options.upArguments(asVerboseAs: CommandLine.arguments)
        )
        try await ServiceUnit(options)?.takeOver(console: console, logger: logger)
        try await Self.report(plan, options, console: console, logger: logger)
    }

    /// Says what has become of the schedule of the node that made the backup.
    private static func remark(onScheduleOf options: ClusterOptions) -> String {
        guard let schedule = options.backupSchedule else {
            return "This machine makes no scheduled backups, since it has another endpoint: --backup-dir turns them on."
        }
        let command = schedule.command.map { ", and runs `\($0)` for each" } ?? ""
        return "Like the backup's node, this machine makes scheduled backups in \(schedule.directory)\(command)."
    }

    /// Returns this machine's options, before those of the backup are merged in.
    private static func ownOptions(_ configuration: inout ClusterConfiguration) throws -> ClusterOptions {
        configuration.forgetLostAddress()
        // This role allows all settings, and the backup supplies the real one. A cluster of --nodes has no role.
        configuration.flags["--role"] = configuration.flags["--nodes"] == nil ? NodeRole.controlPlane.rawValue : nil
        let own = try configuration.options()
        guard let external = own.externalStore else { return own }
        let error = BootstrapError(
            .badOption,
            "Martlet cannot restore \(external.name). The file store.db in the backup is a snapshot for "
                + "`etcdutl snapshot restore`. Without --etcd-servers, in another --data-dir, the backup goes into "
                + "the built-in store"
        )
        throw configuration.explaining(error)
    }

    /// Returns the options of the node on this machine. If there is none, runs the preflight checks, claims the
    /// directories and returns nil.
    private func installedNode(_ own: ClusterOptions) async throws -> ClusterOptions? {
        let layout = ClusterLayout(own)
        let installed = try? InstalledNode.options(in: own.dataDirectory)
        // A marker that is lost or cannot be read any more must not keep the node from being stopped.
        if Files.exists(layout.pki) || layout.hasStore { return installed ?? own }
        if let installed, ProcessLock.holder(path: ClusterLayout(installed).pidFile) != nil { return installed }
        try await Preflight(options: own, replacesCluster: true).checkAndClaim()
        return nil
    }

    private func plan(_ archive: BackupArchive, own: ClusterOptions, isNamed: Bool, installed: ClusterOptions?) throws
        -> RestorePlan
    {
        let layout = ClusterLayout(own)
        let isMember = installed?.isWorker == true || archive.keys.isOfCluster(in: layout.pki)
        return try RestorePlan(
            formerName: archive.flags["--node-name"] ?? own.nodeName,
            givenName: isNamed ? own.nodeName : nil,
            ownName: isMember ? installed?.nodeName : nil,
            saved: archive.volumes,
            present: VolumeDirectory(root: layout.volumes).items(),
            replacesVolumes: self.volumes
        )
    }

    /// Throws if the backup overrides what the command line or the configuration file asks for.
    private static func checkAskedFlags(
        _ configuration: ClusterConfiguration,
        own: ClusterOptions,
        against restored: ClusterOptions
    ) throws {
        let asked = own.flags
        for (name, value) in restored.sharedFlags.sorted(by: { $0.key < $1.key }) where configuration.isAsked(name) {
            guard let wanted = asked[name], wanted != value else { continue }
            let text = "the backup has \(name) \(value), not \(wanted): leave the flag out. Nothing was changed"
            throw configuration.explaining(BootstrapError(.badOption, text))
        }
    }

    /// Says how the backup's cluster differs from that of the control plane on this machine.
    /// - Parameter rejoinsNodes: true if the restore itself joins the other nodes again.
    static func differences(
        of archive: BackupArchive,
        _ restored: ClusterOptions,
        from installed: ClusterOptions,
        rejoinsNodes: Bool = false
    ) -> [String] {
        let pki = ClusterLayout(installed).pki
        guard let keys = try? SharedKeys(directory: pki) else { return [] }
        guard archive.keys.isOfCluster(in: pki) else {
            return ["Warning: the backup is of another cluster than this one."]
        }
        let before = installed.sharedFlags
        let after = restored.sharedFlags
        var lines = Set(before.keys).union(after.keys).sorted().filter { before[$0] != after[$0] }.map {
            "The flag \($0) changes from \(before[$0] ?? "its default") to \(after[$0] ?? "its default")."
        }
        if keys.files["ca.key"] != archive.keys.files["ca.key"] {
            let others = ", and every other node must be stopped and joined again with --trust-new-ca"
            lines.append(
                "Warning: the backup has an older CA than the cluster. All kubeconfigs must be made anew"
                    + "\(rejoinsNodes ? "" : others)."
            )
        }
        return lines
    }

    /// Says what becomes of the node on this machine. Throws if other control planes still have a quorum, as the
    /// cluster would then exist twice.
    private func announceReplacing(_ installed: ClusterOptions, console: Console, logger: Logger) async throws {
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
            console.line("The control planes \(names) stand down until `martlet join` has added them anew.")
        }
        if installed.isWorker {
            console.line(
                "This is a control plane's backup: the worker \(installed.nodeName) leaves its cluster, "
                    + "and becomes that control plane."
            )
        }
        console.line("This stops \(installed.nodeName) with its pods, and takes all objects back to the backup.")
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
        if !plan.kept.isEmpty { console.line(RestorePlan.keptRemark) }
        let present = try VolumeDirectory(root: ClusterLayout(options).volumes).items()
        for warning in plan.warnings(about: volumes, present: present) { console.line("Warning: \(warning).") }
        let others = nodes.map(\.metadata.name).filter { $0 != options.nodeName }
        guard !others.isEmpty else { return }
        console.line(
            """

            The backup has other nodes: \(others.joined(separator: ", ")). If this is only a trial, leave them alone.
            Workers that still run come back by themselves if this machine has an address of a former control plane, \
            and the CA is the same. Otherwise run `martlet stop` on each, and the line of `martlet token create \
            --node-name NAME --print-join-command`. On a control plane, run `martlet stop` and the line of `martlet \
            certs upload`. For a node that is gone for good, `kubectl delete node NAME` has its pods replaced. Their \
            volumes were not restored: on a worker that has lost any, run `martlet restore` with its own backup.
            """
        )
    }

    /// Returns the flags to save: this machine's, overridden by those that the backup's control planes shared.
    private static func flags(
        _ configuration: ClusterConfiguration,
        own: ClusterOptions,
        backup: [String: String]
    ) throws -> [String: String] {
        let former = try ClusterOptions(flags: backup.filter { !$0.key.hasPrefix("--etcd-") })
        // The ingress node selector is kept, because without it every node could read the TLS keys again.
        var flags = own.flags.filter { flag, _ in
            !Setting.scope(of: flag).isShared || configuration.isAsked(flag) || flag == "--ingress-node-selector"
        }
        let shared = former.controlPlaneFlags.merging(
            backup.filter { ClusterOptions.clusterWideFlags.contains($0.key) }
        ) { $1 }
        // The configuration file may override the backup, except for settings that the cluster's objects depend on.
        for (flag, value) in shared
        where configuration.fileOrigin(of: flag) == nil || ClusterConfiguration.isNeeded(flag, in: .worker) {
            flags[flag] = value
        }
        let endpoint = "--control-plane-endpoint"
        let vip = "--control-plane-vip"
        let hasMoved = configuration.isAsked(endpoint) || configuration.isAsked(vip)
        // The backups of a trial must not go where those of the real cluster go.
        if own.backupSchedule == nil, !hasMoved {
            flags.merge(backup.filter { $0.key.hasPrefix("--backup-") }) { own, _ in own }
        }
        flags["--has-store"] = "true"
        flags["--kubeadm-cluster"] = nil
        // The node's address is of the backup's IP family, which may not be this machine's first.
        let isKept = configuration.isAsked("--node-ip") || own.families == former.families
        let address = isKept ? configuration.flags["--node-ip"] : nil
        flags["--node-ip"] = address
        let node = try ClusterOptions(flags: flags.filter { $0.key != "--control-plane-vip" })
        flags["--node-ip"] = node.flags["--node-ip"]
        if hasMoved {
            flags[vip] = configuration.isAsked(vip) ? own.flags[vip] : nil
            flags[endpoint] =
                configuration.isAsked(endpoint)
                ? own.flags[endpoint] : flags[vip].map { "\($0.asURLHost):\(node.securePort)" }
        } else if former.role == .single {
            flags["--role"] = NodeRole.single.rawValue
            flags["--node-ip"] = address
        } else if former.endpoint == former.ownEndpoint {
            flags[endpoint] = node.ownEndpoint.description
        }
        return flags
    }
}
