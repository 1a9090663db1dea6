internal import Core
internal import DNS
internal import DNSMessages
package import DesiredObjects
internal import KubernetesClient
internal import Linux
package import NodeConfiguration
package import Proxy
internal import Reporting
internal import Settings
internal import Supervision

extension DNSSection: NodeComponent {
    static let certificate =
        ClusterCertificate("dns", user: "system:kube-dns", groups: ["martlet:dns"], holders: [.node])

    package var logNames: [String] { ["dns"] }
    package var certificates: [ClusterCertificate] { [Self.certificate] }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        options.skips(.dns) ? [] : [DNSObjects(options: options).desired]
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard node.hasOwnControlPlane, !node.options.skips(.dns) else { return [] }
        return [("dns", { try await self.runServer(on: node) })]
    }

    package func configure(_ proxy: inout ProxyConfiguration, on node: NodeContext) {
        guard node.options.isMultiNode, !node.options.skips(.dns) else { return }
        proxy.localSlices.append(DNSObjects(options: node.options).slice)
    }

    package func configure(_ policies: inout PolicyCompiler, on node: NodeContext) {
        guard !node.options.skips(.dns), let service = IPAddress(node.options.dnsServiceAddress),
            let address = IPAddress(node.options.nodeAddress)
        else { return }
        policies.dns = .init(service: service, address: address, port: self.port)
    }

    private func runServer(on node: NodeContext) async throws {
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
            client: try node.client(Self.certificate),
            clock: node.clock,
            seed: .random(in: 0...UInt64.max),
            logger: node.logger.of("dns")
        ).run()
    }
}
