internal import Backup
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import LocalVolumes
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import StateFiles
internal import Supervision
internal import VolumeCopies

/// One backup of a running control plane or of a worker's volumes, made on request (`martlet backup`).
package struct ManualBackup {
    /// The file to write, or a directory to write one into.
    package let path: String
    /// True if the local volumes are included.
    package let volumes: Bool
    /// The file with the recipients or the passphrase, if it is to be encrypted.
    package let keyFile: String?
    private let logger: Logger
    /// The number of backups to keep, if this one is of the node's `BackupSeries`.
    package var retention: Int?
    /// The nodes whose volumes belong into the backup; nil for just the one that makes it.
    package var nodes: [ClusterOptions]?

    /// Takes the destination and the choices of the command line. Nothing is written before `run`.
    package init(path: String, volumes: Bool, keyFile: String?, logger: Logger) {
        self.path = path
        self.volumes = volumes
        self.keyFile = keyFile
        self.logger = logger
    }

    /// Writes the archive, and prints what it contains and what it lacks.
    /// - Throws: `BootstrapError` if the control plane is not running, or if the path holds something else.
    package func run(_ options: ClusterOptions) async throws {
        let store = try self.store(of: options)
        let nodes = self.nodes ?? [options]
        let key = try self.keyFile.map(BackupKey.encrypting)
        guard key != nil || !self.path.hasSuffix(".age") else {
            throw BootstrapError(.badOption, "\(self.path) would not be encrypted: give --key-file, or another name")
        }
        let (path, seconds) = try self.destination(node: options.nodeName, isEncrypted: key != nil)
        let series = self.retention == nil ? nil : BackupSeries(options, directory: self.path)
        let writer = BackupWriter(options: options, store: store, nodesWithVolumes: self.volumes ? nodes : [], key: key)
        let (file, warnings) = try await writer.write(to: path) { file, size in
            let volumes = ClusterLayout(options).volumes
            let fingerprint = file.nodesWithVolumes.isEmpty ? 0 : BackupSeries.fingerprint(of: volumes)
            let name = String(path.trimmingPrefix("\(self.path)/"))
            let revision = file.cluster?.revision ?? 0
            let entry = BackupEntry(
                name: name,
                seconds: seconds,
                sizeBytes: size,
                revision: revision,
                volumesFingerprint: fingerprint
            )
            try series?.add(entry)
        }
        let now = SystemWallClock().now().secondsSinceEpoch
        let opener = self.keyFile.map(Files.absolute).map(FileRecord.opener)
        try? ClusterLayout(options).lastBackup.write(FileRecord(time: now, path: Files.absolute(path), keyFile: opener))
        if let retention { try series?.prune(keeping: retention) }
        Console().line("saved \(file.summary(countsNoVolumes: self.volumes)) in \(path)")
        let omissions = self.volumes && store != nil ? await self.omissions(in: file, of: nodes, options) : []
        let own = warnings + [series?.noteOnOthers].compactMap(\.self)
        self.report(own.map { ConsoleEvent(.warning, $0) } + omissions, options, nodes: nodes)
    }

    /// Prints the warnings, and what else the backup lacks.
    private func report(_ warnings: [ConsoleEvent], _ options: ClusterOptions, nodes: [ClusterOptions]) {
        let console = Console()
        warnings.forEach(console.emit)
        if let keys = options.apiServer.encryptionConfigFile {
            console.warning("its Secrets cannot be read without \(keys), which is not in it")
        }
        let directories = nodes.map { VolumeDirectory(root: ClusterLayout($0).volumes) }
        if !self.volumes, directories.contains(where: { $0.holdsData && (try? $0.items()) != [] }) {
            let owner = nodes.count == 1 ? "this node's" : "the nodes'"
            console.line("The data of \(owner) volumes are not in it: --volumes includes them.")
        }
    }

    /// Returns the store of a running control plane, or nil on a worker.
    private func store(of options: ClusterOptions) throws -> StoreMembership? {
        if options.isWorker {
            guard !self.volumes else { return nil }
            let remedy = "--volumes saves its volumes, and a control plane's backup has the cluster's objects"
            throw BootstrapError(.badOption, "this machine is a worker: \(remedy)")
        }
        let store = try StoreMembership(options, logger: self.logger)
        guard ProcessLock.holder(path: ClusterLayout(options).pidFile) != nil else {
            throw BootstrapError(.notReady, "the control plane is not running: \(command: .up(.detach)) starts it")
        }
        return store
    }

    /// Returns the path of the archive, and the time of the backup in seconds since the epoch.
    private func destination(node: String, isEncrypted: Bool) throws -> (path: String, seconds: Int64) {
        let now = SystemWallClock().now()
        // After the clock has gone back, the name for this second may be that of another backup.
        let paths = (0...).lazy.map { (later: Int) in
            "\(self.path)/\(BackupSchedule.fileName(node: node, now: now + .seconds(later), isEncrypted: isEncrypted))"
        }
        if Files.kind(of: "\(self.path)/.") == .directory, !self.path.isEmpty,
            let path = paths.first(where: { Files.kind(of: $0) == nil })
        {
            return (path, now.secondsSinceEpoch)
        }
        guard self.retention == nil else { throw BootstrapError(.badOption, "\(self.path) is no directory") }
        // The archive is renamed into place, which would replace a device such as /dev/stdout.
        guard !self.path.isEmpty, [nil, .file].contains(Files.kind(of: self.path)) else {
            throw BootstrapError(.badOption, "\"\(self.path)\" is neither a regular file nor a directory")
        }
        guard Files.kind(of: "\(Files.parent(self.path))/.") == .directory else {
            throw BootstrapError(.badOption, "there is no directory \(Files.parent(self.path)) for the backup")
        }
        guard try !Files.exists(self.path) || BackupFile.isReplaceable(self.path) else {
            throw BootstrapError(.badOption, "\(self.path) exists and is no backup: choose another name")
        }
        return (self.path, now.secondsSinceEpoch)
    }

    /// Returns warnings about the cluster's local volumes that are not in the backup.
    private func omissions(in file: BackupFile, of nodes: [ClusterOptions], _ options: ClusterOptions) async
        -> [ConsoleEvent]
    {
        do {
            let logger = self.logger
            let volumes = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) {
                try await $0.list(CoreV1.PersistentVolume.self).items
            }
            var saved: [String: [String: Int64]] = [:]
            for node in nodes {
                let names = Set(file.volumes(of: node.nodeName))
                let live = try VolumeDirectory(root: ClusterLayout(node).volumes).copies().filter { $0.place == .live }
                let generations = Dictionary(live.map { ($0.volume, $0.generation) }) { $1 }
                // A volume that has been deleted since it was saved is not outdated.
                saved[node.nodeName] = Dictionary(names.map { ($0, generations[$0] ?? .max) }) { $1 }
            }
            return Self.omissions(among: volumes, saved: saved)
        } catch {
            return [
                ConsoleEvent(.warning, "cannot tell whether other nodes have volumes, which are not in it: \(error)")
            ]
        }
    }

    /// Returns those warnings. It does no I/O.
    /// - Parameter saved: the generations of the volumes in the backup, for each node that it covers.
    static func omissions(among volumes: [CoreV1.PersistentVolume], saved: [String: [String: Int64]]) -> [ConsoleEvent]
    {
        let others = Set(volumes.compactMap(\.localNode)).subtracting(saved.keys).sorted()
        var warnings = others.map {
            ConsoleEvent(
                .warning,
                "the volumes of the node \($0) are not in it: run \(command: .backup(volumes: true)) there, too"
            )
        }
        for volume in volumes {
            guard let own = volume.localNode.flatMap({ saved[$0] }) else { continue }
            let name = volume.metadata.name
            guard let generation = own[volume.spec.persistentVolumeSource.csi?.volumeHandle ?? ""] else {
                let text = "the volume \(name) is not in it: its node had no data for it"
                warnings.append(ConsoleEvent(.warning, text, about: .missingVolume))
                continue
            }
            if generation < VolumeBinding.generation(in: volume.metadata.annotations) {
                let text = "it has only an outdated copy of the volume \(name): see \(command: .status)"
                warnings.append(ConsoleEvent(.warning, text))
            }
        }
        return warnings
    }
}
