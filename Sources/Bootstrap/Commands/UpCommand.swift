internal import APIServer
internal import ArgumentParser
internal import Logging

/// `martlet up`: a whole cluster on this machine.
struct UpCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract: "Run a whole cluster on this machine.",
        discussion: "Stays in the foreground until interrupted, or with --detach until the cluster is ready."
    )

    @OptionGroup var cluster: ClusterFlags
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

    func validate() throws {
        if self.sample, !self.detach { throw ValidationError("--sample needs --detach") }
    }

    func run() async throws {
        let report = try self.readyDescriptor.map { try ReadyReport.adopt($0) }
        var options = try self.cluster.options()
        options.forcesNewCluster = self.forceNewCluster
        let console = Console()
        let logger = self.logging.logger()
        try HostRequirements.check()
        let layout = ClusterLayout(options)
        options.admission = try self.admission.options(defaults: .cluster)
        options.audit = try self.audit.configuration(defaults: .cluster(path: layout.auditLog))
        options.serverFlags = self.admission.given.merging(self.audit.given) { own, _ in own }
        let holder = ProcessLock.holder(path: layout.pidFile)
        let running = holder.map { RunningCluster(options: options, process: $0, logger: logger) }
        if let running, try await running.becomesReady(arguments: CommandLine.arguments) {
            console.line("The cluster is running already (process \(running.process)) and ready; nothing to do.")
        } else {
            try await self.prepare(options)
            guard self.detach else {
                let cluster = ForegroundCluster(options: options, console: console, logger: logger, report: report)
                return try await cluster.run()
            }
            try await BackgroundProcess(layout: layout, console: console).start()
        }
        if self.sample {
            try await SampleWorkload(options: options, console: console, logger: logger).run()
        }
    }

    /// Refuses what cannot work before anything is written, and takes the cluster's directories.
    private func prepare(_ options: ClusterOptions) async throws {
        try await Preflight(options: options).check()
        try AdministratorFile(path: options.kubeconfigPath).checkIsReplaceable()
        for directory in OwnedDirectory.all(options) { try directory.claim(flags: options.flags) }
    }
}
