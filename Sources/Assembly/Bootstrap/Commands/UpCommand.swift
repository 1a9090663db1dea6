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
            init` or `martlet join` it starts that node, with the flags saved in --data-dir as node-flags.
            """
    )

    @OptionGroup var cluster: ClusterFlags
    @OptionGroup(visibility: .hidden) var network: MultiNodeFlags
    @OptionGroup var server: ServerFlags
    @OptionGroup var backup: BackupSchedule.Flags
    @OptionGroup var localNodes: LocalCluster.Flags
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

    // Saved by `martlet init` and `martlet join`: see `ClusterOptions`.
    @Option(help: .hidden) var worker = false
    @Option(help: .hidden) var hasStore = false
    @Option(help: .hidden) var kubeadmCluster = false

    func validate() throws {
        if self.sample, !self.detach, self.localNodes.nodes == nil { throw ValidationError("--sample needs --detach") }
        if self.sample, self.worker { throw ValidationError("--sample needs the control plane's machine") }
    }

    func run() throws {
        try HostRequirements.check()
        let saved = SavedFlags(dataDirectory: self.cluster.dataDir).arguments
        // Of a flag that is given twice, the last counts.
        try (saved.isEmpty ? self : Self.parse(saved + CommandLine.arguments.dropFirst(2))).start()
    }

    /// The flags that describe the node as one value, checked.
    func options() throws -> ClusterOptions {
        var options = try self.cluster.options(preferring: self.localNodes.networks()?.map(\.family))
        try self.network.apply(to: &options)
        try self.server.apply(to: &options)
        options.backupSchedule = try self.backup.schedule()
        options.localNodes = try self.localNodes.shape(families: options.families)
        (options.isWorker, options.hasStore) = (self.worker, self.hasStore)
        options.isInKubeadmCluster = self.kubeadmCluster
        if self.worker, !options.isNodeAddressFixed {
            options.nodeAddress = options.endpoint.flatMap(options.address(towards:)) ?? options.nodeAddress
        }
        return options
    }

    private func start() throws {
        let report = try self.readyDescriptor.map { try Descriptor(inherited: $0, flag: "--ready-descriptor") }
        let lock = try self.lockDescriptor.map {
            try ProcessLock(inherited: Descriptor(inherited: $0, flag: "--lock-descriptor"))
        }
        let listener = try self.listenerDescriptor.map {
            try Descriptor(inherited: $0, flag: "--listener-descriptor").duplicate()
        }
        var options = try self.options()
        options.forcesNewCluster = self.forceNewCluster
        options.inheritsListener = listener != nil
        let (console, logger, hasSample) = (Console(), self.logging.logger(), self.sample)
        if let local = LocalCluster(options) {
            AsyncMain.run { try await local.start(console: console, withSample: hasSample) }
        }
        let layout = ClusterLayout(options)
        let holder = lock == nil ? ProcessLock.holder(path: layout.pidFile) : nil
        let prepare: @Sendable () async throws -> Void = { [options, detach] in
            let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
            if let running, try await running.becomesReady(arguments: CommandLine.arguments) {
                console.line(running.summary)
                if UserKubeconfig.isOffered(by: options) { console.line(UserKubeconfig.offer(options)) }
            } else {
                try await Preflight(options: options).checkAndClaim()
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
            console: console,
            logger: logger,
            report: report,
            lock: lock,
            listener: listener
        ).run()
    }
}
