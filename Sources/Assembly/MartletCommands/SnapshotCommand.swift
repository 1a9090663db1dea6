internal import ArgumentParser
internal import Reporting
internal import Store

/// `martlet snapshot`: examines and restores snapshots of the store, which have etcd's format.
struct SnapshotCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshot",
        abstract: "Examine and restore snapshots of the store, or of an etcd.",
        subcommands: [Restore.self, Status.self]
    )

    struct Restore: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "restore",
            abstract: "Make a member's data directory from a snapshot.",
            discussion: "Or from the state of a member that does not run: an etcd's member/snap/db, or state/state.mdb."
        )

        @Argument(help: "The snapshot file.") var file: String
        @Option(help: "Data directory to create; by default the member's name plus `.etcd`.") var dataDir: String?
        @Option(help: "The member's name.") var name = "default"
        @Option(help: "The members and their peer URLs.") var initialCluster = "default=http://localhost:2380"
        @Option(help: "Cluster token, which tells this cluster from others.") var initialClusterToken = "etcd-cluster"
        @Option(help: "The member's peer URLs.") var initialAdvertisePeerUrls = "http://localhost:2380"
        @Flag(help: "Skip checking the snapshot's trailing hash, which a member's own files lack.")
        var skipHashCheck = false
        @Flag(help: "Drop users and roles, and leave authentication disabled.")
        var dropAuth = false

        func run() async throws {
            let directory = self.dataDir ?? "\(self.name).etcd"
            var restore = StoreRestore(path: self.file, dataDirectory: directory)
            restore.skipsHashCheck = self.skipHashCheck
            restore.dropsAuthentication = self.dropAuth
            restore.identity.name = self.name
            restore.identity.initialCluster = self.initialCluster
            restore.identity.clusterToken = self.initialClusterToken
            restore.identity.peerURLs = self.initialAdvertisePeerUrls.split(separator: ",").map(String.init)
            let summary = try restore.run()
            Console().line(
                "restored \(directory): revision \(summary.revision), compacted at \(summary.compactRevision), "
                    + "\(summary.records) changes of keys, \(summary.leases) leases"
            )
        }
    }

    struct Status: AsyncParsableCommand {
        enum Format: String, ExpressibleByArgument, CaseIterable {
            case simple
            case table
            case json
        }

        static let configuration = CommandConfiguration(commandName: "status", abstract: "Say what a snapshot holds.")

        @Argument(help: "The snapshot file.") var file: String
        @Option(name: .shortAndLong, help: "Output format.") var writeOut = Format.simple

        func run() async throws {
            let status = try SnapshotStatus(path: self.file)
            let lines = SnapshotStatusText(status)
            switch self.writeOut {
            case .simple: Console().line(lines.simple)
            case .table: for line in lines.table { Console().line(line) }
            case .json: Console().line(lines.json)
            }
        }
    }
}
