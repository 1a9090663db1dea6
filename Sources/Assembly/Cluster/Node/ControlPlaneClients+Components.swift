internal import Controllers
internal import Core
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Scheduler
internal import Transport

extension ControlPlaneClients {
    /// The components of the controllers' process, by name.
    var controllers: [NodeComponents.Component] {
        [("controller-manager", self.runControllerManager), ("scheduler", self.runScheduler)]
            + [("manifests", self.keepManifests)]
            + self.options.addOns.flatMap { $0.components(on: self) }
    }

    /// Returns the components of the node's process.
    func node() throws -> NodeComponents {
        var registration = NodeRegistration(options: self.options, client: self.ownClient, logger: self.logger) {
            [
                KeyRotation.bundleAnnotation: HashName.sha256(self.authorityPEM),
                KeyRotation.generationAnnotation: "\(self.generationInForce)",
            ]
        }
        registration.appliesMarks = false
        return NodeComponents(
            options: self.options,
            registration: registration,
            supervisor: self.supervisor,
            console: self.process.console,
            nodeTLS: try self.clientConfiguration(.kubelet).tls,
            client: self.client
        ) { configuration, logger in
            configuration.serverCertificate = try self.certificate(.kubeletServer)
            configuration.clientCAPEM = self.authorityPEM
            configuration.isOnlyControlPlane = self.isOnlyControlPlane
            configuration.sharesPodManifestPath = ManifestDirectory(self.options).hasStaticPods
            let client = try self.client(.kubelet)
            let certificate = try self.certificate(.kubelet)
            client.metrics.reportKubeletCertificate("client", clock: self.clock) { certificate.current.chainPEM }
            return try Kubelet(configuration: configuration, client: client, clock: self.clock, logger: logger)
        }
    }

    /// The identity for leader elections; nil in a single-node cluster, which needs none. It is the node's name, so a
    /// restarted process takes over its own Lease without waiting. Only one process at a time runs a node.
    var candidate: String? { self.options.isMultiNode ? self.options.nodeName : nil }

    /// Says whether the store is known to have no other member. Leases are then renewed less often.
    var isOnlyControlPlane: @Sendable () -> Bool {
        let isBuiltIn = self.options.externalStore == nil
        let others = self.layout.otherMembers
        return { isBuiltIn && others.lines.isEmpty }
    }

    private func runControllerManager() async throws {
        let logger = self.logger.of("controller-manager")
        let server = try self.clientConfiguration(.controllerManager)
        var configuration = ControllerManager.Configuration(
            client: try KubernetesClient(server, logger: logger),
            rootCAPEM: self.authorityPEM,
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        configuration.accountConnections = try HTTPAPITransport(server.anonymous, logger: logger)
        configuration.signingAuthority = try self.signingAuthority()
        self.options.apply(to: &configuration)
        if self.options.isMultiNode {
            let approver = KubeletServingApprover(reserved: self.options.reservedNames)
            configuration.additionalControllers = [BootstrapSigner(), TokenCleaner(), approver]
        }
        configuration.additionalControllers.append(SleepController())
        configuration.additionalControllers += self.options.addOns.flatMap { $0.controllers(self.options) }
        configuration.leaderElectionIdentity = self.candidate
        configuration.isOnlyCandidate = self.isOnlyControlPlane
        try await ComponentServer(
            name: "kube-controller-manager",
            client: configuration.client,
            clock: self.clock,
            logger: logger
        )
        .serve(at: try self.securePlace(port: ComponentServer.controllerManagerPort)) {
            try await ControlPlaneNode.campaign(logger, ControllerManager(configuration).run)
        }
    }

    /// Returns the address of a `ComponentServer`, with the certificate for the node's name and addresses.
    private func securePlace(port: Int) throws -> (address: HTTPEndpoint, tls: TLSServerConfiguration)? {
        let tls = TLSServerConfiguration(
            certificate: try self.certificate(.kubeletServer),
            clientCAPEM: self.authorityPEM,
            clientCertificates: .optional
        )
        return self.options.metricsAddress.map { (.tcp(host: $0, port: port), tls) }
    }

    private func keepManifests() async throws {
        var keeper = ManifestKeeper(
            ManifestDirectory(self.options),
            recordPath: self.layout.manifestRecord,
            nodeName: self.options.nodeName,
            client: self.ownClient,
            logger: self.logger.of("manifests")
        )
        try await keeper.run(clock: self.clock)
    }

    private func runScheduler() async throws {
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
            try await ControlPlaneNode.campaign(configuration.logger) { try await Scheduler(configuration).run() }
        }
    }
}
