internal import Controllers
internal import Core
internal import Identity
internal import Kubelet
internal import KubernetesClient
internal import Logging
internal import Scheduler
internal import Store
internal import Transport

extension Cluster {
    /// The store for etcd's clients, at the loopback only.
    func runStoreServer(_ member: StoreMember) async throws {
        let url = "https://127.0.0.1:\(self.options.storePort)"
        var configuration = StoreServer.Configuration(
            listen: [.tcp(host: "127.0.0.1", port: self.options.storePort)],
            tls: TLSServerConfiguration(
                certificate: self.identity.certificate(.store),
                clientCAPEM: self.identity.storeAuthority.certificatePEM,
                clientCertificates: .required
            )
        )
        configuration.name = self.options.nodeName
        configuration.advertisedURLs = [url]
        try await member.publish(name: configuration.name, clientURLs: configuration.advertisedURLs)
        let server = try StoreServer(configuration, member: member, logger: self.logger.of("store"))
        try await server.bind()
        try await server.run()
    }

    /// The components other than the store and the API server, by name.
    var components: [NodeComponents.Component] {
        var components: [NodeComponents.Component] = [
            ("controller-manager", self.runControllerManager), ("scheduler", self.runScheduler),
            ("certificate-renewal", { await CertificateRenewal(self.identity).run(clock: self.clock) }),
            ("upkeep", self.keepRestored),
        ]
        if let endpoint = self.options.endpoint {
            let authorityPEM = self.identity.authority.certificatePEM
            let objects = JoinObjects(options: self.options, endpoint: endpoint, authorityPEM: authorityPEM)
            let logger = self.logger.of("join-objects")
            components.append(
                ("join-objects", { try await objects.run(self.makeInformers(), clock: self.clock, logger: logger) })
            )
        }
        return components + self.node.all
    }

    var node: NodeComponents {
        NodeComponents(options: self.options, clock: self.clock, logger: self.logger, client: self.client) {
            configuration,
            logger in
            configuration.serverCertificate = self.identity.certificate(.kubeletServer)
            configuration.clientCAPEM = self.identity.authority.certificatePEM
            return try Kubelet(
                configuration: configuration,
                client: self.client(.kubelet),
                clock: self.clock,
                logger: logger
            )
        }
    }

    private func runControllerManager() async throws {
        let logger = self.logger.of("controller-manager")
        var configuration = ControllerManager.Configuration(
            client: try self.client(.controllerManager),
            rootCAPEM: self.identity.authority.certificatePEM,
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: logger
        )
        configuration.accountConnections = try HTTPAPITransport(
            self.identity.clientConfiguration(.controllerManager).anonymous,
            logger: logger
        )
        configuration.clusterCIDR = self.options.podRange.description
        configuration.signingAuthority = self.identity.authority
        configuration.terminatedPodThreshold = self.options.terminatedPodThreshold
        if self.options.endpoint != nil {
            let server = ClusterCertificate.apiServer.profile(self.options)
            let approver = KubeletServingApprover(
                reservedNames: Set(server.dnsNames + server.ipAddresses),
                reservedRanges: [self.options.podRange, self.options.serviceRange]
            )
            configuration.additionalControllers = [BootstrapSigner(), TokenCleaner(), approver]
        }
        try await ControllerManager(configuration).run()
    }

    private func runScheduler() async throws {
        let configuration = Scheduler.Configuration(
            client: try self.client(.scheduler),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("scheduler")
        )
        try await Scheduler(configuration).run()
    }

}
