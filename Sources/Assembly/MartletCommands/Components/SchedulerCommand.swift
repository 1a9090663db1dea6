internal import ArgumentParser
internal import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration
internal import Reporting
internal import Scheduler
internal import Supervision

/// `martlet scheduler`.
struct SchedulerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "scheduler", abstract: "Run the scheduler alone.")

    @Option(
        help: "Kubeconfig with the API server's address and the scheduler's credentials, unless --config names one."
    )
    var kubeconfig = ""
    @Option(help: "KubeSchedulerConfiguration file, with profiles and extenders.") var config = ""
    @Option(help: "Leader election among several schedulers: true or false.") var leaderElect: Bool?
    @OptionGroup var serving: SecureServingFlags
    @OptionGroup var features: FeatureGateFlags
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        let logger = self.logging.logger(component: "scheduler")
        let files = CertificateFiles(logger)
        let settings = try self.settings()
        guard let kubeconfig = settings.kubeconfig.nonEmpty ?? self.kubeconfig.nonEmpty else {
            throw ValidationError("--kubeconfig is missing")
        }
        var configuration = Scheduler.Configuration(
            client: try ClientFlags.parse(["--kubeconfig", kubeconfig]).client(
                "scheduler",
                files: files,
                logger: logger
            ),
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        configuration.hostName = NodeAddress.hostName()
        configuration.settings = settings
        configuration.settings.features = try self.features.gates(logger: logger)
        if self.leaderElect ?? settings.electsLeader { configuration.leaderElectionIdentity = LeaderIdentity.make() }
        let place = try self.serving.place(standardPort: ComponentServer.schedulerPort, files: files)
        let server = ComponentServer(
            name: "kube-scheduler",
            client: configuration.client,
            clock: configuration.clock,
            logger: logger
        )
        try await ComponentRun.supervised("scheduler", logger: logger, following: files) { [configuration] in
            try await server.serve(at: place) { try await Scheduler(configuration).run() }
        }
    }

    private func settings() throws -> SchedulerSettings {
        guard !self.config.isEmpty else { return SchedulerSettings() }
        do {
            return try SchedulerSettings(yaml: Array(RequiredFile.read(self.config).utf8)) { try RequiredFile.read($0) }
        } catch {
            throw BootstrapError(.badOption, "--config \(self.config): \(error)")
        }
    }
}
