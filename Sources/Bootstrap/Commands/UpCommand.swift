internal import APIServer
internal import ArgumentParser
internal import Logging

/// `martlet up`: a whole cluster on this machine.
struct UpCommand: AsyncParsableCommand {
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
    @OptionGroup var admission: AdmissionFlags
    @OptionGroup var audit: AuditFlags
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

    /// Saved by `martlet join`.
    @Option(help: .hidden)
    var worker = false

    func validate() throws {
        if self.sample, !self.detach { throw ValidationError("--sample needs --detach") }
        if self.sample, self.worker { throw ValidationError("--sample needs the control plane's machine") }
    }

    func run() async throws {
        try HostRequirements.check()
        let saved = try SavedFlags(dataDirectory: self.cluster.options().dataDirectory).arguments()
        // Of a flag that is given twice, the last counts.
        try await (saved.isEmpty ? self : Self.parse(saved + CommandLine.arguments.dropFirst(2))).start()
    }

    /// The flags that describe the node as one value, checked.
    func options() throws -> ClusterOptions {
        var options = try self.cluster.options()
        self.network.apply(to: &options)
        options.isWorker = self.worker
        if self.worker {
            options.nodeAddress = self.cluster.nodeIP ?? options.endpoint?.localAddress ?? options.nodeAddress
        }
        return options
    }

    private func start() async throws {
        let report = try self.readyDescriptor.map { try ReadyReport.adopt($0) }
        var options = try self.options()
        options.forcesNewCluster = self.forceNewCluster
        let console = Console()
        let logger = self.logging.logger()
        let layout = ClusterLayout(options)
        options.admission = try self.admission.options(defaults: .cluster)
        options.audit = try self.audit.configuration(defaults: .cluster(path: layout.auditLog))
        options.serverFlags = self.admission.given.merging(self.audit.given) { own, _ in own }
        let holder = ProcessLock.holder(path: layout.pidFile)
        let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
        if let running, try await running.becomesReady(arguments: CommandLine.arguments) {
            console.line("The cluster is running already (process \(running.process)) and ready; nothing to do.")
        } else {
            try await Preflight(options: options).checkAndClaim()
            guard self.detach else {
                let cluster = ForegroundCluster(options: options, console: console, logger: logger, report: report)
                return try await cluster.run()
            }
            let arguments = CommandLine.arguments.dropFirst().filter { !["--detach", "--sample"].contains($0) }
            try await BackgroundProcess(layout: layout, console: console).start(arguments)
        }
        if self.sample {
            try await SampleWorkload(options: options, console: console, logger: logger).run()
        }
    }

}
