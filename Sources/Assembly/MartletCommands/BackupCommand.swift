internal import ArgumentParser
internal import Cluster
internal import Core

/// `martlet backup`: the store, the keys and the flags in one archive.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save a running control plane's store, keys and flags in one verified archive.",
        discussion: """
            Whoever can read the archive owns the cluster, unless it is encrypted. Images are not in it. Volumes are \
            copied file by file: stop their writers first if the files must fit each other. For backups on a \
            schedule see --backup-dir of `martlet up`, `init` and `join`.
            """
    )

    @Argument(help: "The file to write, or a directory to write one into.") var path: String
    @Flag(help: "Include the local volumes and volume snapshots of this node.") var volumes = false
    @Option(help: "Encrypt with the key in this file: one line of at least 32 random characters.")
    var keyFile: String?
    @OptionGroup var node: InstalledNode
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try await ManualBackup(
            path: self.path,
            volumes: self.volumes,
            keyFile: self.keyFile,
            logger: self.logging.logger()
        )
        .run(self.node.options())
    }
}
