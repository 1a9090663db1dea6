internal import ArgumentParser
internal import Backup
internal import Core
internal import Lifecycle
internal import LocalClusters
internal import Reporting

/// `martlet backup`: the store, the keys, the flags and the volumes in one archive.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save a control plane's store and keys, or a node's volumes, in one verified archive.",
        usage: """
            martlet backup <path> [--volumes] [--key-file <key-file>] [--data-dir <data-dir>]
            martlet backup verify <path> [--key-file <key-file>]
            """,
        discussion: """
            Whoever can read a control plane's archive owns the cluster, unless it is encrypted. A worker's has only \
            its volumes. Images are in neither. Volumes are copied file by file: stop their writers first if the \
            files must fit each other. For backups on a schedule see --backup-dir of `martlet up`, `init` and `join`.
            """,
        subcommands: [Save.self, Verify.self],
        defaultSubcommand: Save.self
    )

    struct Save: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "save",
            abstract: "Write a backup, and read it back. The word `save` may be left out."
        )

        @Argument(help: "The file to write, or a directory to write one into.") var path: String
        @Flag(help: "Include the local volumes and volume snapshots of this node, or of all nodes of --nodes.")
        var volumes = false
        @Option(
            help: "Encrypt to the age recipients in this file, or with its one line of at least 32 random characters."
        )
        var keyFile: String?
        /// Given by the node's schedule.
        @Option(help: .private) var scheduledRetention: Int?
        /// Given by the host of local nodes.
        @Flag(help: .private) var allNodes = false
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func validate() throws {
            guard self.scheduledRetention ?? 1 > 0 else { throw ValidationError("that would keep no backup") }
        }

        func run() async throws {
            try IsolatedCluster.checkLasts(self.path)
            var backup = ManualBackup(
                path: self.path,
                volumes: self.volumes,
                keyFile: self.keyFile,
                logger: self.logging.logger()
            )
            backup.retention = self.scheduledRetention
            let options = try self.node.options()
            if self.allNodes { backup.nodes = try LocalCluster.containing(options)?.nodeOptions }
            try await options.target.backUp(backup)
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Check that a backup's store, keys and volumes are whole. It needs no cluster.",
            discussion: "The store's snapshot needs room in $TMPDIR or /tmp meanwhile."
        )

        @Argument(help: "The archive that `martlet backup` made.") var path: String
        @Option(help: "The file with the age identity or the passphrase of an encrypted backup.") var keyFile: String?

        func run() async throws {
            let events = try await BackupVerification(path: self.path, keyFile: self.keyFile).run()
            for event in events { Console().emit(event) }
        }
    }
}
