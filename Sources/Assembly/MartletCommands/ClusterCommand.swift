internal import ArgumentParser
internal import LocalClusters
internal import Reporting

/// `martlet cluster`: named clusters for development and tests. Its commands are synchronous, since they fork.
struct ClusterCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Create, list, save and delete named clusters for development and tests, with or without root.",
        discussion: """
            Each has namespaces of its own, the context martlet-NAME, and ports at localhost. Other commands work on \
            one with --cluster NAME, or if \(NamedCluster.variable) names it. Examples:

              martlet cluster create dev
              martlet status --cluster dev
              martlet cluster save dev prepared
              martlet cluster run --from prepared -- go test ./e2e
            """,
        subcommands: [Create.self, Run.self, List.self, Stop.self, Start.self, Save.self, Delete.self, Prune.self]
    )

    /// Returns the user's clusters, without what killed commands have left.
    private static func home() throws -> ClusterHome {
        let home = try ClusterHome()
        home.sweep()
        return home
    }

    /// The flag of the commands that start a cluster which may have pods.
    struct WaitFlag: ParsableArguments {
        @Option(help: ArgumentHelp("The longest wait for the cluster's pods to be Ready again.", valueName: "duration"))
        var wait = "1m"

        func podTimeout() throws -> Duration {
            guard let nanoseconds = DurationText.decode(self.wait), nanoseconds >= 0 else {
                throw ValidationError("--wait \(self.wait) is not a duration such as 5m, 30s or 0")
            }
            return .nanoseconds(nanoseconds)
        }
    }

    /// The flags that describe a new cluster.
    struct Flags: ParsableArguments {
        static let discussion = """
            It also takes the settings of `martlet up`, such as --nodes 3, --publish 9000:30080 and --config FILE. \
            That file may be kind's.
            """

        @Option(
            help: ArgumentHelp("Start as a copy of a cluster that `martlet cluster save` has kept.", valueName: "saved")
        )
        var from: String?
        @Option(help: ArgumentHelp("Give all nodes a file or folder of this machine.", valueName: "source:target[:ro]"))
        var mount: [String] = []
        @OptionGroup var waiting: WaitFlag
        @OptionGroup(visibility: .private) var node: NodeFlags

        func request() throws -> ClusterRequest {
            var request = try ClusterRequest(flags: self.node.document, config: self.node.config)
            request.source = self.from
            request.podTimeout = try self.waiting.podTimeout()
            for text in self.mount { try request.mount(text) }
            return request
        }
    }

    struct Create: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create a cluster, start it, and make its context the current one.",
            discussion: Flags.discussion
        )

        @Argument(help: "The cluster's name; by default the one in kind's file.") var name: String?
        @OptionGroup var flags: Flags

        func run() throws {
            let request = try self.flags.request()
            guard let name = self.name ?? request.name else {
                throw BootstrapError(.badOption, "the cluster needs a name, as in `martlet cluster create dev`")
            }
            try ClusterCreation(request, name: name, in: ClusterCommand.home(), console: Console()).run()
        }
    }

    struct Run: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run",
            abstract: "Run a command with a new cluster, remove that, and exit with the command's status.",
            discussion: """
                The command gets KUBECONFIG, \(NamedCluster.variable), MARTLET_REGISTRY, MARTLET_HTTP_PORT and \
                MARTLET_HTTPS_PORT. If it fails, `mctl why` is printed, and a support bundle is kept.

                \(Flags.discussion)
                """
        )

        @OptionGroup var flags: Flags
        @Option(help: ArgumentHelp("The directory for the support bundle.", valueName: "path")) var bundleDir = "."
        @Argument(parsing: .postTerminator, help: "The command, after --.") var command: [String] = []

        func validate() throws {
            if self.command.isEmpty { throw ValidationError("name the command after --, as in `run -- make test`") }
        }

        func run() throws {
            let run = ClusterRun(try self.flags.request(), command: self.command, bundleDirectory: self.bundleDir)
            throw ExitStatus(try run.run(in: ClusterCommand.home()))
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List your clusters, and the saved ones."
        )

        @Flag(name: .shortAndLong, help: "Print only the names of the clusters.") var quiet = false

        func run() throws {
            let home = try ClusterCommand.home()
            for line in try self.quiet ? home.all().map(\.name) : home.listing() { Console().line(line) }
        }
    }

    struct Stop: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stop",
            abstract: "Stop a cluster with its pods, and keep its data."
        )

        @Argument(help: "The cluster's name.") var name: String

        func run() throws {
            try ClusterCommand.home().cluster(named: self.name).stop()
            Console().line("Stopped. `martlet cluster start \(self.name)` starts it again.")
        }
    }

    struct Start: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "start",
            abstract: "Start a cluster that was stopped, or after a reboot.",
            discussion: "It also takes the settings of `martlet up`, which the cluster then keeps."
        )

        @Argument(help: "The cluster's name.") var name: String
        @OptionGroup var waiting: WaitFlag
        @OptionGroup(visibility: .private) var node: NodeFlags

        func run() throws {
            let arguments = try ClusterRequest.arguments(changing: self.node.document, config: self.node.config)
            let cluster = try ClusterCommand.home().cluster(named: self.name)
            try cluster.start(arguments, podTimeout: self.waiting.podTimeout(), console: Console())
        }
    }

    struct Save: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "save",
            abstract: "Keep a copy of a cluster with its images and volumes, for `create --from` and `run --from`.",
            discussion: "A cluster that runs is stopped for the copy, and started again."
        )

        @Argument(help: "The cluster's name.") var name: String
        @Argument(help: "The name of the copy; by default the same.") var saved: String?
        @Flag(help: "Replace a saved cluster of that name.") var replace = false
        @OptionGroup var waiting: WaitFlag

        func run() throws {
            let home = try ClusterCommand.home()
            let saved = try SavedCluster(named: self.saved ?? self.name, in: home)
            let cluster = try home.cluster(named: self.name)
            try saved.save(cluster, replacing: self.replace, podTimeout: self.waiting.podTimeout(), console: Console())
        }
    }

    struct Delete: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delete",
            abstract: "Delete clusters with their volumes and contexts.",
            discussion: "At a terminal, it asks before it deletes volumes that hold data. Images stay in the cache."
        )

        @Argument(help: "The names of the clusters.") var names: [String]
        @Flag(help: "Delete saved clusters of these names instead.") var saved = false
        @OptionGroup var confirmation: ConfirmationFlag

        func run() throws {
            let home = try ClusterCommand.home()
            let console = Console()
            for name in self.names {
                if self.saved {
                    try SavedCluster(named: name, in: home).delete()
                } else {
                    try self.delete(home.cluster(named: name), console: console)
                }
                console.line("Deleted \(name).")
            }
        }

        private func delete(_ cluster: NamedCluster, console: Console) throws {
            if self.confirmation.value.isInteractive, cluster.hasVolumes {
                console.line("The cluster \(cluster.name) has volumes that hold data.")
                try self.confirmation.value.ask(console, ifDeclined: "\(cluster.name) was not deleted")
            }
            try cluster.delete()
        }
    }

    struct Prune: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "prune",
            abstract: "Remove the images that none of your clusters, and no saved one, has from their common cache."
        )

        func run() throws { try ClusterCommand.home().pruneImageCache(console: Console()) }
    }
}
