internal import ArgumentParser
internal import Core
internal import DNS
internal import DNSMessages
internal import KubernetesClient

/// The cluster's DNS: each node answers its own pods, behind the Service `kube-dns`.
struct DNSAddOn: AddOn {
    /// The flags of the DNS server.
    struct Flags: ParsableArguments {
        @Option(help: "The DNS server's port.")
        var dnsPort = DNSAddOn().port

        func addOn(in options: ClusterOptions) throws -> DNSAddOn {
            guard (1...65_535).contains(self.dnsPort) else {
                throw BootstrapError(.badOption, "--dns-port \(self.dnsPort) is not a valid port")
            }
            return DNSAddOn(isEnabled: !options.skippedPhases.contains(.dns), port: self.dnsPort)
        }
    }

    static let settings = Setting.section(.node, [("networking.dnsPort", "dns-port", .number)])

    /// False if kubeadm's phase for DNS is skipped, so that the user can install CoreDNS.
    var isEnabled = true
    /// The port at which the server listens. Pods reach it through its Service.
    var port = 10053

    var flags: [String: String?] { ["--dns-port": "\(self.port)"] }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.isEnabled else { return nil }
        let caches = try informers.map(DNSObjects.Caches.init)
        return { try await DNSObjects(options: controlPlane.options).keep(controlPlane.ownClient, caches: caches) }
    }

    func components(on node: NodeComponents) -> [NodeComponents.Component] {
        guard self.isEnabled else { return [] }
        return [("dns", { try await self.runServer(on: node) })]
    }

    private func runServer(on node: NodeComponents) async throws {
        guard let domain = DNSName(node.options.domain) else {
            throw BootstrapError(.badOption, "\(node.options.domain) is not a domain name")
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
        configuration.metricsAddress = node.options.metrics.address
        // CoreDNS would get this file from the kubelet, as any pod does.
        if let path = node.options.value(of: "resolv-conf", for: .kubelet)?.nonEmpty {
            configuration.resolverPath = path
        }
        try await DNSServer(
            configuration: configuration,
            client: try node.client(.dns),
            clock: node.clock,
            seed: .random(in: 0...UInt64.max),
            logger: node.logger.of("dns")
        ).run()
    }
}
