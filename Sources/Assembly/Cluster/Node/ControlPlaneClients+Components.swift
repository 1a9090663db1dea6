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
    /// The tasks of the controllers' process.
    var controllers: [ComponentTask] {
        self.options.settings.components.flatMap { $0.tasks(on: self) } + [("manifests", self.keepManifests)]
    }

    /// Returns the context of the node's process.
    func node() throws -> NodeContext {
        var registration = NodeRegistration(options: self.options, client: self.ownClient, logger: self.logger) {
            [
                KeyRotation.bundleAnnotation: HashName.sha256(self.authorityPEM),
                KeyRotation.generationAnnotation: "\(self.generationInForce)",
            ]
        }
        registration.appliesMarks = false
        return NodeContext(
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

    /// Returns the address of a `ComponentServer`, with the certificate for the node's name and addresses.
    func securePlace(port: Int) throws -> (address: HTTPEndpoint, tls: TLSServerConfiguration)? {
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
}
