internal import Core
internal import DNS
internal import DNSMessages
internal import Kubelet
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Proxy
internal import Runtime

/// The components that every node runs, the control plane's as well as a worker.
struct NodeComponents: Sendable {
    typealias Component = (name: String, run: @Sendable () async throws -> Void)

    /// Interval at which a node reconciles the things it created itself.
    static let upkeepInterval = Duration.seconds(10)

    let options: ClusterOptions
    let clock: any WallClock
    let logger: Logger
    /// Makes the API client of a component.
    let client: @Sendable (ClusterCertificate) throws -> KubernetesClient
    /// Makes the kubelet, with the certificates of this kind of node.
    let kubelet: @Sendable (inout Kubelet.Configuration, Logger) throws -> Kubelet

    private var layout: ClusterLayout { ClusterLayout(self.options) }

    var all: [Component] {
        var all: [Component] = [
            ("runtime", self.runRuntime), ("kubelet", self.runKubelet), ("proxy", self.runProxy), ("dns", self.runDNS),
        ]
        if self.options.endpoint != nil { all.append(("pod-router", self.runPodRouter)) }
        return all
    }

    /// Writes the configuration that CNI plugins read, where it says something else.
    func keepNetworkConfiguration() throws {
        let backend = self.options.endpoint == nil ? nil : self.options.networkBackend
        let network = try NetworkTemplate.bridge(
            name: self.options.tableName,
            bridge: self.options.bridgeName,
            podCIDR: self.options.nodePodRange.description,
            dataDirectory: self.layout.networkState,
            masquerades: false,
            mtu: backend?.podMTU(nodeAddress: self.options.nodeAddress)
        )
        guard (try? Files.read(self.layout.networkList)) != network else { return }
        try Files.makeDirectories(self.layout.networkConfiguration)
        try Files.replace(self.layout.networkList, with: network)
    }

    private func runPodRouter() async throws {
        guard let address = IPAddress(self.options.nodeAddress) else {
            throw BootstrapError(.badOption, "--node-ip \(self.options.nodeAddress) is no IPv4 address")
        }
        let configuration = PodRouter.Configuration(
            backend: self.options.networkBackend,
            nodeAddress: address,
            podRange: self.options.podRange,
            nodePodRange: self.options.nodePodRange,
            tunnel: self.options.tunnelName
        )
        let logger = self.logger.of("pod-router")
        try await PodRouter(configuration, client: self.client(.proxy), clock: self.clock, logger: logger)
            .run(seed: .random(in: 0...UInt64.max))
    }

    private func runRuntime() async throws {
        try self.keepNetworkConfiguration()
        let logger = self.logger.of("runtime")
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
        configuration.cgroupRoot = "/" + self.options.cgroupName
        configuration.filtersAllCalls = self.options.seccompDefault
        configuration.podProcessesMax = self.options.podProcessesMax
        configuration.features = self.options.features
        try await self.kubelet(&configuration, self.logger.of("kubelet")).run()
    }

    private func runProxy() async throws {
        var configuration = ProxyConfiguration(
            nodeName: self.options.nodeName,
            podCIDR: self.options.podRange.description,
            nodePodCIDR: self.options.nodePodRange.description
        )
        configuration.tableName = self.options.tableName
        if self.options.isWorker { configuration.localSlice = DefaultObjects(options: self.options).dnsSlice }
        try await ServiceProxy(
            configuration: configuration,
            client: try self.client(.proxy),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("proxy")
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
            logger: self.logger.of("dns")
        ).run()
    }
}

extension Logger {
    /// The logger of one component.
    func of(_ component: String) -> Logger {
        var logger = self
        logger[metadataKey: LogKey.component] = "\(component)"
        return logger
    }
}
