internal import ArgumentParser
internal import Core
internal import Supervision

/// `martlet up`: a whole cluster on this machine. It is synchronous, since its process forks: see `ForkedProcess`.
struct UpCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract: "Run a whole cluster on this machine.",
        discussion: """
            Stays in the foreground until interrupted, or with --detach until the cluster is ready. After `martlet \
            init` or `martlet join` it starts that node. Settings come from the configuration file and from flags, \
            and stay as they were set until they are changed: see `martlet config`. Without root, the cluster runs in \
            namespaces of its own, and keeps its files in your home directory.

            Examples:

              martlet up --detach                            Start the cluster in the background.
              martlet up --detach --kubelet-arg max-pods=200 Start it with room for more pods.
              martlet up --nodes 3                           Start three nodes on this machine.
              martlet up --nodes 3 --publish 8080:80         Have their ingress at this machine's port 8080.
            """
    )

    @OptionGroup var node: NodeFlags
    @OptionGroup var logging: LoggingFlags

    @Flag(help: "Return once the cluster is ready, and leave it running.")
    var detach = false

    @Flag(help: "With --detach: also run a sample Deployment and Service, and show that they answer.")
    var sample = false

    @Flag(help: "Go on as the store's only member, and discard everything after damage in its log.")
    var forceNewCluster = false

    /// The file descriptor on which a detached cluster reports readiness: see `StartChannel`.
    @Option(help: .hidden)
    var readyDescriptor: Int32?

    /// The file descriptor of the `ProcessLock` that the starting command has taken for this process.
    @Option(help: .hidden)
    var lockDescriptor: Int32?
    /// True if the command that has started this process has just run the checks, with the same settings.
    @Flag(help: .private) var preflightDone = false

    /// The file descriptor of the API server's socket, which `martlet upgrade` has kept listening.
    @Option(help: .hidden)
    var listenerDescriptor: Int32?

    func run() throws {
        try HostRequirements.check()
        let logger = self.logging.logger()
        try self.runNode(self.node.configuration(), logger: logger)
    }
}
