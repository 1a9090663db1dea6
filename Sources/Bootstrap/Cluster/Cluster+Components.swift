internal import Controllers
internal import Core
internal import DNS
internal import DNSMessages
internal import Identity
internal import Kubelet
internal import KubernetesClient
internal import Linux
internal import Proxy
internal import Runtime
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
        let server = try StoreServer(configuration, member: member, logger: self.logger(of: "store"))
        try await server.bind()
        try await server.run()
    }

    /// The components other than the store and the API server, by name.
    var components: [(name: String, run: @Sendable () async throws -> Void)] {
        [
            ("controller-manager", self.runControllerManager), ("scheduler", self.runScheduler),
            ("runtime", self.runRuntime), ("kubelet", self.runKubelet), ("proxy", self.runProxy), ("dns", self.runDNS),
            ("certificate-renewal", { await CertificateRenewal(self.identity).run(clock: self.clock) }),
            ("upkeep", self.keepRestored),
        ]
    }

    private func runControllerManager() async throws {
        let logger = self.logger(of: "controller-manager")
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
        try await ControllerManager(configuration).run()
    }

    private func runScheduler() async throws {
        let configuration = Scheduler.Configuration(
            client: try self.client(.scheduler),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger(of: "scheduler")
        )
        try await Scheduler(configuration).run()
    }

    private func runRuntime() async throws {
        try self.keepNetworkConfiguration()
        let logger = self.logger(of: "runtime")
        try await RuntimeService(self.layout.runtimeConfiguration, clock: self.clock, logger: logger).run()
    }

    private func runKubelet() async throws {
        var configuration = Kubelet.Configuration(
            nodeName: self.options.nodeName,
            nodeIPs: [self.options.nodeAddress],
            runtimeSocketPath: self.layout.runtimeSocket
        )
        configuration.rootDirectory = self.layout.kubelet
        configuration.podLogsDirectory = self.layout.podLogs
        configuration.podManifestPath = self.layout.manifests
        configuration.clusterDNS = [self.options.dnsServiceAddress]
        configuration.clusterDomain = self.options.domain
        configuration.port = self.options.kubeletPort
        configuration.serverCertificate = self.identity.certificate(.kubeletServer)
        configuration.clientCAPEM = self.identity.authority.certificatePEM
        configuration.cgroupRoot = "/" + self.options.cgroupName
        configuration.filtersAllCalls = self.options.seccompDefault
        configuration.podProcessesMax = self.options.podProcessesMax
        configuration.features = self.options.features
        let kubelet = try Kubelet(
            configuration: configuration,
            client: try self.client(.kubelet),
            clock: self.clock,
            logger: self.logger(of: "kubelet")
        )
        try await kubelet.run()
    }

    private func runProxy() async throws {
        var configuration = ProxyConfiguration(
            nodeName: self.options.nodeName,
            podCIDR: self.options.podRange.description,
            nodePodCIDR: self.options.nodePodRange.description
        )
        configuration.tableName = self.options.tableName
        try await ServiceProxy(
            configuration: configuration,
            client: try self.client(.proxy),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger(of: "proxy")
        ).run()
    }

    private func runDNS() async throws {
        guard let domain = DNSName(self.options.domain) else {
            throw BootstrapError(.badOption, "\(self.options.domain) is not a domain name")
        }
        var configuration = DNSConfiguration(
            address: self.options.nodeAddress,
            port: self.options.dnsPort,
            domain: domain,
            clients: [self.options.podRange, self.options.serviceRange]
        )
        configuration.ignoredServers = [self.options.dnsServiceAddress, self.options.nodeAddress]
        try await DNSServer(
            configuration: configuration,
            client: try self.client(.dns),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger(of: "dns")
        ).run()
    }
}
