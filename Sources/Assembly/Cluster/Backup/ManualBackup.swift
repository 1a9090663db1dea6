internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import LocalVolumes
package import Logging

/// One backup of a running control plane, made on request (`martlet backup`).
package struct ManualBackup {
    /// The file to write, or a directory to write one into.
    private let path: String
    /// True if the local volumes are included.
    private let volumes: Bool
    private let keyFile: String?
    private let logger: Logger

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
        if let cluster = LocalCluster(options) { return try await self.run(on: cluster.servingControlPlane()) }
        try options.role.checkIsControlPlane()
        let store = try StoreMembership(options, logger: self.logger)
        guard ProcessLock.holder(path: ClusterLayout(options).pidFile) != nil else {
            throw BootstrapError(.notReady, "the control plane is not running: `martlet up --detach` starts it")
        }
        let key = try self.keyFile.map(BackupKey.init)
        let name = BackupSchedule.fileName(
            node: options.nodeName,
            now: SystemWallClock().now(),
            isEncrypted: key != nil
        )
        let path = Files.kind(of: "\(self.path)/.") == .directory ? "\(self.path)/\(name)" : self.path
        // The archive is renamed into place, which would replace a device such as /dev/stdout.
        guard !self.path.isEmpty, [nil, .file].contains(Files.kind(of: path)) else {
            throw BootstrapError(.badOption, "\"\(self.path)\" is neither a regular file nor a directory")
        }
        guard Files.kind(of: "\(Files.parent(path))/.") == .directory else {
            throw BootstrapError(.badOption, "there is no directory \(Files.parent(path)) for the backup")
        }
        guard try !Files.exists(path) || BackupArchive.isReplaceable(path) else {
            throw BootstrapError(.badOption, "\(path) exists and is no backup: choose another name")
        }
        let writer = BackupWriter(options: options, store: store, includesVolumes: self.volumes, key: key)
        let (archive, warnings) = try await writer.write(to: path)
        let place = path.hasPrefix("/") ? path : "\(CurrentProcess.directory ?? "")/\(path)"
        try? ClusterLayout(options).lastBackup.write(["\(SystemWallClock().now().secondsSinceEpoch)", place])
        let console = Console()
        let count = archive.volumes.count { !VolumeDirectory.isSnapshot($0) }
        let volumes = self.volumes ? " and \(count) volume\(count == 1 ? "" : "s") of the node \(options.nodeName)" : ""
        console.line("saved revision \(archive.revision)\(volumes) in \(path)")
        for warning in warnings + (self.volumes ? await self.omissions(options) : []) {
            console.line(BackupSchedule.warningPrefix + warning)
        }
        if let path = options.userEncryptionPath {
            console.line(
                "\(BackupSchedule.warningPrefix)its Secrets cannot be read without \(path), which is not in it"
            )
        }
        if !self.volumes, VolumeDirectory(root: ClusterLayout(options).volumes).holdsData {
            console.line("The data of this node's volumes are not in it: --volumes includes them.")
        }
    }

    /// Runs the command in the network of a local node, where its store listens, but with the host's files.
    private func run(on node: LocalNode) async throws {
        let flags = (self.volumes ? ["--volumes"] : []) + (self.keyFile.map { ["--key-file=\($0)"] } ?? [])
        let arguments = ["backup", "--data-dir", node.options.dataDirectory] + flags + ["--", self.path]
        Console().line(String(try await node.martlet(arguments, onlyNetwork: true).dropLast()))
    }

    /// Warnings about the local volumes of other nodes.
    private func omissions(_ options: ClusterOptions) async -> [String] {
        do {
            let logger = self.logger
            let volumes = try await KubernetesClient.with(kubeconfig: options.kubeconfigPath, logger: logger) {
                try await $0.list(CoreV1.PersistentVolume.self).items
            }
            return Set(volumes.compactMap(\.localNode)).subtracting([options.nodeName]).sorted().map {
                "the volumes of the node \($0) are not in it: save volumes/ in the data directory of that node"
            }
        } catch {
            return ["cannot tell whether other nodes have volumes, which are not in it: \(error)"]
        }
    }
}
