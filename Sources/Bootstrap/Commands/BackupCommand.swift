internal import ArgumentParser
internal import Core
internal import Linux
internal import Store

/// `martlet backup`: the store, the keys and the flags in one archive.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save a running control plane's store, keys and flags in one verified archive.",
        discussion: """
            Whoever can read the archive owns the cluster. Images and the data of volumes are not in it. For backups \
            on a schedule see --backup-dir of `martlet up`, `init` and `join`.
            """
    )

    @Argument(help: "The file to write, or a directory to write one into.") var path: String
    @OptionGroup var node: InstalledNode
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let options = try self.node.options()
        let store = try StoreMembership(options, logger: self.logging.logger())
        guard ProcessLock.holder(path: ClusterLayout(options).pidFile) != nil else {
            throw BootstrapError(.notReady, "the control plane is not running: `martlet up --detach` starts it")
        }
        let name = BackupSchedule.fileName(node: options.nodeName, now: SystemWallClock().now())
        let path = Files.kind(of: "\(self.path)/.") == .directory ? "\(self.path)/\(name)" : self.path
        // It is renamed into place, which would replace a device such as /dev/stdout.
        guard !self.path.isEmpty, [nil, .file].contains(Files.kind(of: path)) else {
            throw BootstrapError(.badOption, "\"\(self.path)\" is neither a regular file nor a directory")
        }
        let archive = try await BackupArchive.make(at: path, of: options, store: store)
        Console().line("saved revision \(archive.revision) in \(path)")
    }
}
