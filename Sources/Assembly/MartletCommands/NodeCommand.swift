internal import ArgumentParser
internal import Cluster
internal import Glibc
internal import Linux

/// `martlet node`: injects failures into the nodes of `martlet up --nodes`.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Stop, pause, disconnect, start and enter the nodes of `martlet up --nodes`.",
        subcommands: [Stop.self, Pause.self, Disconnect.self, Start.self, Exec.self]
    )

    struct Choice: ParsableArguments {
        @Argument(help: "The node's name, such as node-2.") var name: String
        @OptionGroup var installed: InstalledNode

        func find() throws -> (node: LocalNode, cluster: LocalCluster) {
            try LocalCluster.find(self.name, in: self.installed.options())
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Kill all of a node's processes, as a power cut does."
        )

        @OptionGroup var choice: Choice

        func run() async throws { try await self.choice.find().node.powerOff() }
    }

    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Suspend all of a node's processes by SIGSTOP.")

        @OptionGroup var choice: Choice

        func run() async throws { try self.choice.find().node.pause() }
    }

    struct Disconnect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Cut a node's link.")

        @OptionGroup var choice: Choice

        func run() async throws { try await self.choice.find().node.disconnect() }
    }

    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Bring a node back, and wait until it is ready.")

        @OptionGroup var choice: Choice

        func run() async throws {
            let (node, cluster) = try self.choice.find()
            try await cluster.start(node)
        }
    }

    struct Exec: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run a command on a node.",
            discussion: "There the node's own data directory is nodes/NAME below --data-dir."
        )

        @OptionGroup var choice: Choice
        @Argument(parsing: .postTerminator, help: "The command, after --; by default a shell.") var command: [String] =
            []

        func run() async throws {
            let arguments = ["nsenter"] + (try self.choice.find().node.entering(self.command))
            // This thread's signals are blocked, and the command would inherit that.
            var none = sigset_t()
            pthread_sigmask(SIG_SETMASK, &none, nil)
            execvp("nsenter", arguments.map { strdup($0) } + [nil])
            throw SyscallError(call: "exec", object: "nsenter", errno: errno)
        }
    }
}
