internal import Core
internal import DNS
internal import DNSMessages
internal import KubernetesClient
internal import Settings

/// The cluster's DNS: each node answers its own pods, behind the Service `kube-dns`.
struct DNSAddOn: AddOn {
    /// Pods reach the server through its Service.
    @Setting("The DNS server's port.", key: "networking.dnsPort", rule: .port) var port = 10053

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard !controlPlane.options.skips(.dns) else { return nil }
        let caches = try informers.map(DNSObjects.Caches.init)
        return { try await DNSObjects(options: controlPlane.options).keep(controlPlane.ownClient, caches: caches) }
    }

    func components(on node: NodeComponents) -> [NodeComponents.Component] {
        guard !node.options.skips(.dns) else { return [] }
        return [("dns", { try await self.runServer(on: node) })]
    }

    private func runServer(on node: NodeComponents) async throws {
        guard let domain = DNSName(node.options.networking.dnsDomain) else {
            throw BootstrapError(.badOption, "\(node.options.networking.dnsDomain) is not a domain name")
        }
        // The DNS Service is single-stack, and the node may lose its address of the other family at any time.
        var configuration = DNSConfiguration(
            addresses: Array(node.options.nodeAddresses.prefix(1)),
            port: self.port,
            domain: domain,
            clients: node.options.podRanges + node.options.serviceRanges
        )
        configuration.ignoredServers = node.options.dnsServiceAddresses
        configuration.nodeName = node.options.nodeName
        configuration.metricsAddress = node.options.metricsAddress
        // CoreDNS would get this file from the kubelet, as any pod does.
        configuration.resolverPath = node.options.kubelet.resolvConf
        try await DNSServer(
            configuration: configuration,
            client: try node.client(.dns),
            clock: node.clock,
            seed: .random(in: 0...UInt64.max),
            logger: node.logger.of("dns")
        ).run()
    }
}
