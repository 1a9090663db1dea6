package import Backup
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import LocalVolumes
package import Logging
package import Node
package import NodeConfiguration
package import NodeState
package import Reporting
internal import Settings
internal import Supervision

/// The start of a control plane from a backup (`martlet restore`). This type plans the restore and asks for
/// confirmation, and `Restoration` writes the files.
package struct NodeRestore {
    /// The path of the archive.
    package let path: String
    /// The key of an encrypted archive.
    package let key: BackupKey?
    /// True if the backup also replaces the volumes that this machine still has.
    package let volumes: Bool
    /// The way in which the user agrees.
    package let confirmation: Confirmation
    let logger: Logger

    /// Takes the path of the archive and the choices of the command line. It reads the key file, which may be a pipe.
    package init(path: String, keyFile: String?, volumes: Bool, confirmation: Confirmation, logger: Logger) throws {
        self.path = path
        self.key = try keyFile.map(BackupKey.init)
        self.volumes = volumes
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Removes what a killed restore has unpacked. The backup still has all of it. The caller has the node's lock.
    package static func discardUnpackedFiles(in layout: ClusterLayout) throws {
        // In a directory that is not a node's, files of these names are somebody else's.
        guard DirectoryMarker.read(in: layout.dataDirectory) != nil else { return }
        try Files.remove(layout.unpackedSnapshot)
        try Files.removeTree(StoreDirectory(layout).staging)
        try VolumeDirectory(root: layout.volumes).discardStaged()
    }

    /// Replaces the node on this machine, if there is one, and starts the restored control plane in the background.
    /// - Throws: `BootstrapError` if the archive is unusable, contradicts the settings, or the store has a quorum.
    package func run(_ configuration: ClusterConfiguration, as operation: NodeOperation) async throws {
        let console = Console()
        let logger = self.logger
        var configuration = configuration
        let own = try Self.ownOptions(&configuration)
        let installed = try await self.installedNode(own)
        try await operation.takeNode()
        let snapshot = ClusterLayout(own).unpackedSnapshot
        defer { try? Files.remove(snapshot) }
        let archive = try await console.step("archive") {
            try BackupArchive(path: self.path, key: self.key, unpackingSnapshotTo: snapshot, hashesSnapshot: false)
        }
        try await archive.warnOfDefects(on: console, replacesNode: installed != nil)
        let plan = try self.plan(archive, own: own, isNamed: configuration.isAsked(\.node.$name), installed: installed)
        var record = try Self.record(configuration, own: own, backup: archive.record)
        record.settings[\.node.$name] = plan.nodeName
        let options = try ClusterOptions(record)
        if options.isMultiNode { try options.checkIsOnNetwork() }
        try Self.checkAskedSettings(configuration, own: own, against: options)
        try Self.checkCanStart(options)
        try await RivalSearch(archive: archive, options: options, installed: installed, logger: logger).check()
        configuration.adopt(record, insteadOf: own.document)
        try configuration.assume(options.role)
        if archive.record.settings[\.store.etcd.$servers] != nil {
            console.line("The backup is of an external etcd. The restored cluster has the built-in store instead.")
        }
        if own.backupSchedule == nil, archive.record.settings[\.backups.$directory] != nil {
            console.line(Self.note(onScheduleOf: options))
        }
        if plan.nodeName != own.nodeName, plan.nodeName != installed?.nodeName {
            let reason = archive.volumes.isEmpty ? "; --node-name chooses another" : ", to which its volumes are bound"
            console.line("This machine takes the backup's node name \(plan.nodeName)\(reason).")
        }
        if let installed {
            Self.differences(of: archive, options, from: installed).forEach(console.emit)
            try await self.announceReplacing(installed, console: console, logger: logger)
        }
        let diskWarning = DataDiskRecord(dataDirectory: options.dataDirectory).warning
        if let diskWarning { console.warning(diskWarning) }
        if installed != nil || diskWarning != nil {
            try self.confirmation.ask(console, ifDeclined: "nothing was changed")
        }
        // Another control plane that keeps its name has no volumes in the backup.
        let root = ClusterLayout(options).volumes
        let volumes = try VolumeRestoration(from: archive.file, of: plan.nodeName, into: root, replaces: self.volumes)
        try await Restoration(
            archive: archive,
            snapshot: snapshot,
            volumes: volumes,
            configuration: configuration,
            installed: installed,
            operation: operation,
            console: console,
            logger: logger
        ).run(as: options)
        try await operation.finish()
        try await options.startInBackground(console: console, logger: logger)
        if !self.volumes, !volumes.present.isEmpty { console.emit(RestorePlan.keptNote) }
        try await Self.report(plan, options, restored: volumes, console: console, logger: logger)
        if let failure = VolumeRestoration.failure(among: [volumes]) { throw failure }
    }

    /// Says what has become of the schedule of the node that made the backup.
    private static func note(onScheduleOf options: ClusterOptions) -> String {
        guard let schedule = options.backupSchedule else {
            return "This machine makes no scheduled backups, since it has another endpoint: --backup-dir turns them on."
        }
        let command = schedule.command.map { ", and runs `\($0)` for each" } ?? ""
        return "Like the backup's node, this machine makes scheduled backups in \(schedule.directory)\(command)."
    }

    /// Returns this machine's options, before those of the backup are merged in.
    private static func ownOptions(_ configuration: inout ClusterConfiguration) throws -> ClusterOptions {
        configuration.forgetLostAddress()
        // This role allows all settings, and the backup supplies the real one.
        configuration.record.role = .controlPlane
        let own = try configuration.options()
        guard let external = own.externalStore else { return own }
        throw BootstrapError(
            .badOption,
            "Martlet cannot restore \(external.name). The file store.db in the backup is a snapshot for "
                + "`etcdutl snapshot restore`. Without --etcd-servers, in another --data-dir, the backup goes into "
                + "the built-in store" + external.$servers.note
        )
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
            formerName: archive.record.settings[\.node.$name] ?? own.nodeName,
            givenName: isNamed ? own.nodeName : nil,
            ownName: isMember ? installed?.nodeName : nil,
            saved: archive.volumes,
            replacesVolumes: self.volumes
        )
    }

    /// Throws if the backup overrides what the command line or the configuration file asks for.
    private static func checkAskedSettings(
        _ configuration: ClusterConfiguration,
        own: ClusterOptions,
        against restored: ClusterOptions
    ) throws {
        let asked = own.document
        let shared = restored.sharedSettings
        for (setting, entry) in shared.entries.sorted(by: { $0.key < $1.key }) where configuration.isAsked(setting) {
            guard entry.value != asked.value(of: setting) else { continue }
            let values = "\(setting.form.text(of: entry.value)), not \(setting.form.text(of: asked.value(of: setting)))"
            let text = "the backup has \(setting.flag) \(values): leave the flag out. Nothing was changed"
            throw BootstrapError(.badOption, text + configuration.settings.setting(setting).note)
        }
    }

    /// Throws if the restored settings would be refused, as they are without the files that they name. A backup has
    /// none of those, and the other preflight checks run only once the node has been stopped.
    package static func checkCanStart(_ restored: ClusterOptions) throws {
        do {
            try Preflight(options: restored, replacesCluster: true).checkSettings()
        } catch {
            throw BootstrapError(.badOption, "nothing was changed, since the restored node could not start: \(error)")
        }
    }

    /// Says how the backup's cluster differs from that of the control plane on this machine.
    /// - Parameter rejoinsNodes: true if the restore itself joins the other nodes again.
    package static func differences(
        of archive: BackupArchive,
        _ restored: ClusterOptions,
        from installed: ClusterOptions,
        rejoinsNodes: Bool = false
    ) -> [ConsoleEvent] {
        let pki = ClusterLayout(installed).pki
        guard let keys = try? SharedKeys(directory: pki) else { return [] }
        guard archive.keys.isOfCluster(in: pki) else {
            return [ConsoleEvent(.warning, "the backup is of another cluster than this one.")]
        }
        let before = installed.sharedSettings
        let after = restored.sharedSettings
        let changed = NodeSettings.schema.settings.filter { before.value(of: $0) != after.value(of: $0) }.sorted()
        var events = changed.map { setting in
            let texts = [before, after].map { $0.flags[setting.flag] ?? "its default" }
            return ConsoleEvent(.text, "The flag \(setting.flag) changes from \(texts[0]) to \(texts[1]).")
        }
        if keys.files["ca.key"] != archive.keys.files["ca.key"] {
            let others = ", and every other node must be stopped and joined again with --trust-new-ca"
            let text = "the backup has an older CA than the cluster. All kubeconfigs must be made anew"
            events.append(ConsoleEvent(.warning, "\(text)\(rejoinsNodes ? "" : others)."))
        }
        return events
    }

    /// Says what becomes of the node on this machine. Throws if other control planes still have a quorum, as the
    /// cluster would then exist twice.
    private func announceReplacing(_ installed: ClusterOptions, console: Console, logger: Logger) async throws {
        let consequence = "other control planes may still run this cluster"
        let others = try ClusterLayout(installed).otherMembers.readOrRefuse(so: consequence)
        if let membership = try? StoreMembership(installed, logger: logger), !others.isEmpty {
            let names = others.map(\.name).sorted().joined(separator: ", ")
            guard await membership.healthyCount(of: others.map(\.url)) == 0 else {
                throw BootstrapError(
                    .badOption,
                    "the store has a quorum, so nothing was changed. To take the whole cluster back to the backup, "
                        + "run \(command: .stop()) on \(names) first. To repair only this control plane, "
                        + "run \(command: .stop()) here, and the line that "
                        + "\(command: .uploadCertificates) prints there"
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
        let scope = RestorePlan.scope(replacesVolumes: self.volumes)
        console.line("This stops \(installed.nodeName) with its pods, and takes \(scope) back to the backup.")
    }

    /// Says what the operator has to know about the restored cluster's volumes, backups and other nodes.
    private static func report(
        _ plan: RestorePlan,
        _ options: ClusterOptions,
        restored: VolumeRestoration,
        console: Console,
        logger: Logger
    ) async throws {
        let (volumes, claims, nodes) = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) {
            (
                try await $0.list(CoreV1.PersistentVolume.self).items,
                try await $0.list(CoreV1.PersistentVolumeClaim.self).items, try await $0.list(CoreV1.Node.self).items
            )
        }
        let deleting = Set(claims.filter { $0.metadata.deletionTimestamp != nil }.map { "\(ObjectKey($0.metadata))" })
        let copies = try VolumeDirectory(root: ClusterLayout(options).volumes).copies()
        for warning in plan.warnings(about: volumes, copies: copies, deleting: deleting) {
            console.about(.restoredData).warning("\(warning).")
        }
        let others = nodes.map(\.metadata.name).filter { $0 != options.nodeName }
        // Unless they were chosen, restored volumes wait for the other nodes, which may take the operator's help.
        if others.isEmpty || plan.replacesVolumes { try await restored.awaitActivation(console: console) }
        guard !others.isEmpty else { return }
        console.line(
            """

            The backup has other nodes: \(others.joined(separator: ", ")). If this is only a trial, leave them alone.
            Workers that still run come back by themselves if this machine has an address of a former control plane, \
            and the CA is the same. Otherwise run \(command: .stop()) on each, and the line of \
            \(command: .createToken(nodeName: "NAME")). On a control plane, run \(command: .stop()) and the line of \
            \(command: .uploadCertificates). For a node that is gone for good, `kubectl delete node NAME` has its pods \
            replaced. Their volumes were not restored: on a worker that has lost any, run \
            \(command: .restore()) with its own backup.
            """
        )
    }

    /// Returns the settings to save: this machine's, overridden by those that the backup's control planes shared.
    private static func record(_ configuration: ClusterConfiguration, own: ClusterOptions, backup: NodeRecord) throws
        -> NodeRecord
    {
        var backup = backup
        backup.settings.remove { $0.isAt("store.etcd") }
        let former = try ClusterOptions(backup)
        var settings = own.document.filter { !$0.scope.isShared || configuration.isAsked($0) }
        // The configuration file may override the backup, except for settings that the cluster's objects depend on.
        for shared in [former.controlPlaneSettings, former.clusterSettings] {
            settings.merge(
                shared.filter { !configuration.isFromFile($0) || ClusterConfiguration.isNeeded($0, in: .worker) }
            )
        }
        settings.merge(own.document.filter { $0.traits.contains(.survivesRestore) })
        let hasMoved =
            configuration.isAsked(\.controlPlane.$endpoint) || configuration.isAsked(\.controlPlane.$virtualIP)
        // The backups of a trial must not go where those of the real cluster go.
        if own.backupSchedule == nil, !hasMoved {
            settings.merge(backup.settings.filter { $0.isAt("backups") && settings.entries[$0] == nil })
        }
        // The node's address is of the backup's IP family, which may not be this machine's first.
        let isKept = configuration.isAsked(\.node.$ips) || own.families == former.families
        settings[\.node.$ips] = isKept ? configuration.settings[\.node.$ips] : nil
        if !hasMoved, former.role == .single { return NodeRecord(settings: settings, role: .single, hasStore: true) }
        var virtualIP = settings[\.controlPlane.$virtualIP]
        if hasMoved { virtualIP = configuration.isAsked(\.controlPlane.$virtualIP) ? own.controlPlane.virtualIP : nil }
        settings[\.controlPlane.$virtualIP] = nil
        let node = try ClusterOptions(NodeRecord(settings: settings, role: own.role))
        settings[\.controlPlane.$virtualIP] = virtualIP
        settings[\.node.$ips] = node.document[\.node.$ips]
        if configuration.isAsked(\.controlPlane.$endpoint) {
            settings[\.controlPlane.$endpoint] = own.endpoint
        } else if hasMoved {
            settings[\.controlPlane.$endpoint] = virtualIP.map {
                ControlPlaneEndpoint(host: $0.description, port: node.apiServer.port)
            }
        } else if former.endpoint == former.ownEndpoint {
            settings[\.controlPlane.$endpoint] = node.ownEndpoint
        }
        return NodeRecord(settings: settings, role: own.role, hasStore: true)
    }
}
