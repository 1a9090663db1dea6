internal import ArgumentParser
internal import Lifecycle
internal import Linux
internal import LocalClusters
internal import Machines
internal import Reporting

/// `martlet node`: lists and adds the nodes of `martlet up --nodes`, and injects failures into them.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "List, add, remove, stop, pause, disconnect, start and enter the nodes of a cluster with --nodes.",
        subcommands: [
            List.self, Add.self, Remove.self, Stop.self, Pause.self, Disconnect.self, Start.self, Exec.self, Keep.self,
        ]
    )

    struct Choice: ParsableArguments {
        @Argument(help: "The node's name, such as node-2.") var name: String
        @OptionGroup var installed: InstalledNodeFlag

        func find() throws -> (node: LocalNode, cluster: LocalCluster) {
            let cluster = try LocalCluster(installed: self.installed.options())
            return (try cluster.node(named: self.name), cluster)
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the nodes, also those that are off."
        )

        @OptionGroup var installed: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            let rows = try await LocalCluster(installed: self.installed.options()).rows(logger: self.logging.logger())
            Console().line(TextColumns(rows: rows, gap: 3).lines.joined(separator: "\n"))
        }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Add a worker, and wait until it is ready."
        )

        @OptionGroup var installed: InstalledNodeFlag

        func run() async throws {
            try await LocalCluster.addNode(to: self.installed.options(), console: Console())
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Stop a worker's pods, and remove it from the cluster and from this machine."
        )

        @OptionGroup var choice: Choice
        @Flag(help: "Also delete its local volumes that hold data, without which it is refused.") var deleteVolumes =
            false

        func run() async throws {
            let (node, cluster) = try self.choice.find()
            try await cluster.remove(node, deletingVolumes: self.deleteVolumes, console: Console())
        }
    }

    /// The host's process, which the other commands start in the background.
    struct Keep: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "keep",
            abstract: "Keep the nodes' published ports and firewall rules.",
            shouldDisplay: false
        )

        @OptionGroup var installed: InstalledNodeFlag
        @Option(help: .hidden) var readyDescriptor: Int32
        @Option(help: .hidden) var lockDescriptor: Int32?

        func run() async throws {
            try await LocalClusterReconciler.run(
                LocalCluster(installed: self.installed.options()),
                readyDescriptor: self.readyDescriptor,
                lockDescriptor: self.lockDescriptor
            )
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stop",
            abstract: "Kill all of a node's processes, as a power cut does."
        )

        @OptionGroup var choice: Choice

        func run() async throws { try await self.choice.find().node.powerOff() }
    }

    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "pause",
            abstract: "Suspend all of a node's processes by SIGSTOP."
        )

        @OptionGroup var choice: Choice

        func run() async throws { try self.choice.find().node.machine.pause() }
    }

    struct Disconnect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "disconnect", abstract: "Cut a node's link.")

        @OptionGroup var choice: Choice

        func run() async throws { try await self.choice.find().node.port.disconnect() }
    }

    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "start",
            abstract: "Bring a node back, and wait until it is ready."
        )

        @OptionGroup var choice: Choice

        func run() async throws {
            let (node, cluster) = try self.choice.find()
            try await cluster.start(node, console: Console())
        }
    }

    struct Exec: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "exec",
            abstract: "Run a command on a node.",
            discussion: "There the node's own data directory is nodes/NAME below --data-dir."
        )

        @OptionGroup var choice: Choice
        @Argument(parsing: .postTerminator, help: "The command, after --; by default a shell.") var command: [String] =
            []

        func run() async throws {
            let arguments = try self.choice.find().node.entering(self.command)
            try UserProgram(Program.required("nsenter").path)?.replaceProcess(arguments)
        }
    }
}
