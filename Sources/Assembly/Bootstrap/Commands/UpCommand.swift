internal import ArgumentParser
internal import Core
internal import Linux
internal import Logging

/// `martlet up`: a whole cluster on this machine. It is synchronous, since its process forks: see `ForkedProcess`.
struct UpCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract: "Run a whole cluster on this machine.",
        discussion: """
            Stays in the foreground until interrupted, or with --detach until the cluster is ready. After `martlet \
            init` or `martlet join` it starts that node. Settings come from the configuration file and from flags, \
            and stay as they were set until they are changed: see `martlet config`.

            Examples:

              martlet up --detach                            Start the cluster in the background.
              martlet up --detach --kubelet-arg max-pods=200 Start it with room for more pods.
              martlet up --nodes 3                           Start three nodes on this machine.
            """
    )

    @OptionGroup var node: NodeFlags
    @OptionGroup(title: "Nodes on this machine") var localNodes: LocalCluster.Flags
    @OptionGroup var logging: LoggingFlags

    @Flag(help: "Return once the cluster is ready, and leave it running.")
    var detach = false

    @Flag(help: "With --detach: also run a sample Deployment and Service, and show that they answer.")
    var sample = false

    @Flag(help: "If the store's log is damaged, discard everything after the damage and continue.")
    var forceNewCluster = false

    /// The file descriptor on which a detached cluster reports readiness: see `ReadyReport`.
    @Option(help: .hidden)
    var readyDescriptor: Int32?

    /// The file descriptor of the `ProcessLock` that the starting command has taken for this process.
    @Option(help: .hidden)
    var lockDescriptor: Int32?

    /// The file descriptor of the API server's socket, which `martlet upgrade` has kept listening.
    @Option(help: .hidden)
    var listenerDescriptor: Int32?

    func run() throws {
        try HostRequirements.check()
        var configuration = try ClusterConfiguration(arguments: Array(CommandLine.arguments.dropFirst(2)))
        try configuration.assume(configuration.savedRole)
        var options = try configuration.options()
        options.forcesNewCluster = self.forceNewCluster
        do {
            try self.check(options)
        } catch {
            throw configuration.explaining(error)
        }
        try self.start(options, configuration)
    }

    private func check(_ options: ClusterOptions) throws {
        if self.sample {
            guard self.detach || options.localNodes != nil else { throw ValidationError("--sample needs --detach") }
            guard !options.isWorker, options.externalRuntime == nil else {
                throw ValidationError("--sample needs a control plane with the built-in runtime")
            }
        }
        guard !self.forceNewCluster || !options.isWorker && options.externalStore == nil else {
            throw ValidationError("--force-new-cluster needs a control plane with the built-in store")
        }
        // The other nodes, and the certificates, go by these.
        if options.isMultiNode { try options.checkUnchanged(["--node-name", "--pod-cidr"]) }
    }

    private func start(_ options: ClusterOptions, _ configuration: ClusterConfiguration) throws {
        let report = try self.readyDescriptor.map { try Descriptor(inherited: $0, flag: "--ready-descriptor") }
        let lock = try self.lockDescriptor.map {
            try ProcessLock(inherited: Descriptor(inherited: $0, flag: "--lock-descriptor"))
        }
        let listener = try self.listenerDescriptor.map {
            try Descriptor(inherited: $0, flag: "--listener-descriptor").duplicate()
        }
        var options = options
        options.inheritsListener = listener != nil
        let (console, logger, hasSample) = (Console(), self.logging.logger(), self.sample)
        if let local = LocalCluster(options) {
            AsyncMain.run { try await local.start(configuration, console: console, withSample: hasSample) }
        }
        let layout = ClusterLayout(options)
        let holder = lock == nil ? ProcessLock.holder(path: layout.pidFile) : nil
        let prepare: @Sendable () async throws -> Void = { [options, detach] in
            let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
            if let running, try await running.becomesReady(changed: configuration.changed) {
                console.line(running.summary)
                if UserKubeconfig.isOffered(by: options) { console.line(UserKubeconfig.offer(options)) }
            } else {
                try await configuration.claimMachine(Preflight(options: options))
                guard detach else { return }
                let arguments = CommandLine.arguments.dropFirst().filter { !["--detach", "--sample"].contains($0) }
                try await BackgroundProcess(layout: layout, console: console).start(arguments)
            }
            if hasSample { try await SampleWorkload(options: options, console: console, logger: logger).run() }
        }
        if self.detach { AsyncMain.run(prepare) }
        try ForkedProcess.run(prepare)
        if let holder, ProcessLock.holder(path: layout.pidFile) == holder { return }
        try ForegroundCluster(
            options: options,
            configuration: configuration,
            console: console,
            logger: logger,
            report: report,
            lock: lock,
            listener: listener
        ).run()
    }
}
