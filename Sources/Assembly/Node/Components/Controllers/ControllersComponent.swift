package import ControllerRuntime
internal import Controllers
package import DesiredObjects
internal import KubernetesClient
package import NodeConfiguration
internal import Scheduler
internal import Supervision

extension ControllersSection: NodeComponent {
    package var logNames: [String] { ["controller-manager"] }
    package var leases: [String] { ["kube-controller-manager"] }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        DesiredObject.controller(account: SleepController.name, rules: SleepController.rules).map(\.keptByAll)
    }

    package func controllers(_ options: ClusterOptions) -> [any Controller] {
        guard options.isMultiNode else { return [SleepController()] }
        return [
            BootstrapSigner(), TokenCleaner(), KubeletServingApprover(reserved: options.reservedNames),
            SleepController(),
        ]
    }

    package func tasks(on controlPlane: ControlPlaneClients) -> [ComponentTask] {
        [("controller-manager", controlPlane.runControllerManager)]
    }
}

extension SchedulerSection: NodeComponent {
    package var logNames: [String] { ["scheduler"] }
    package var leases: [String] { ["kube-scheduler"] }

    package func tasks(on controlPlane: ControlPlaneClients) -> [ComponentTask] {
        [("scheduler", controlPlane.runScheduler)]
    }
}

extension ControlPlaneClients {
    fileprivate func runControllerManager() async throws {
        let logger = self.logger.of("controller-manager")
        let server = try self.clientConfiguration(.controllerManager)
        var configuration = ControllerManager.Configuration(
            client: try KubernetesClient(server, logger: logger),
            rootCAPEM: self.caPEM,
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        configuration.accountConnections = try HTTPAPITransport(server.anonymous, logger: logger)
        configuration.signingAuthority = try self.signingAuthority()
        self.options.apply(to: &configuration)
        configuration.additionalControllers = self.options.components.flatMap { $0.controllers(self.options) }
        configuration.leaderElectionIdentity = self.candidate
        configuration.isOnlyCandidate = self.isOnlyControlPlane
        try await ComponentServer(
            name: "kube-controller-manager",
            client: configuration.client,
            clock: self.clock,
            logger: logger
        )
        .serve(at: try self.securePlace(port: ComponentServer.controllerManagerPort)) {
            try await LeaderElector.campaign(logger, ControllerManager(configuration).run)
        }
    }

    fileprivate func runScheduler() async throws {
        var configuration = Scheduler.Configuration(
            client: try self.client(.scheduler),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("scheduler")
        )
        configuration.hostName = self.options.nodeName
        configuration.settings = try self.options.scheduler.read()
        configuration.settings.features = self.options.featureGates
        configuration.leaderElectionIdentity = self.candidate
        configuration.isOnlyCandidate = self.isOnlyControlPlane
        try await ComponentServer(
            name: "kube-scheduler",
            client: configuration.client,
            clock: self.clock,
            logger: configuration.logger
        )
        .serve(at: try self.securePlace(port: ComponentServer.schedulerPort)) {
            try await LeaderElector.campaign(configuration.logger) { try await Scheduler(configuration).run() }
        }
    }
}
