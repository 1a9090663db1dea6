internal import Linux
internal import NodeConfiguration
internal import Proxy
internal import Settings
internal import Supervision

extension ProxySection: NodeComponent {
    package var logNames: [String] { ["proxy"] }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard node.options.skips(.proxy) else { return [("proxy", node.runProxy)] }
        return node.options.hasExternalNetwork ? [] : [("pod-egress", node.keepPodEgress)]
    }
}

extension NodeContext {
    /// Masquerades the pods' connections to the world, which the built-in proxy otherwise does.
    fileprivate func keepPodEgress() async throws {
        let table = PodEgress.table(
            named: self.options.tableName,
            nodePodRanges: self.options.nodePodRanges,
            podRanges: self.options.podRanges
        )
        var kernel = KernelTable(try NftClient())
        while true {
            _ = try kernel.look()
            try await kernel.put(table)
            try await self.clock.tick(every: Self.followInterval)
        }
    }

    fileprivate func runProxy() async throws {
        var configuration = ProxyConfiguration(
            nodeName: self.options.nodeName,
            podRanges: self.options.podRanges,
            nodePodRanges: self.options.nodePodRanges
        )
        configuration.healthPort = self.options.proxyPorts.health
        configuration.metricsPort = self.options.proxyPorts.metrics
        configuration.metricsAddress = self.options.metricsAddress ?? configuration.metricsAddress
        configuration.tableName = self.options.tableName
        configuration.nodeClient = try self.client(.kubelet)
        configuration.nodePortRanges = self.options.nodePortRanges
        configuration.unreachableNodes = self.unreachableNodes
        for component in self.options.components { component.configure(&configuration, on: self) }
        try await ServiceProxy(
            configuration: configuration,
            client: try self.client(.proxy),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("proxy")
        ).run()
    }
}
