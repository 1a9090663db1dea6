internal import Balancer
package import ControllerRuntime
internal import Controllers
internal import Core
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
package import Settings

/// Addresses for Services of type LoadBalancer: a controller hands them out, and an agent on each node announces them.
package struct BalancerComponent: NodeComponent {
    package static let scope: SettingScope? = .allControlPlanes

    @Setting("Give Services of type LoadBalancer addresses, unless there is a cloud provider.", flag: "load-balancers")
    package var enabled = true
    @Setting(
        """
        Free addresses on the nodes' link for load balancers, instead of the nodes' own: CIDRs, ranges \
        (192.0.2.240-192.0.2.250) or addresses, of IPv4 and IPv6.
        """,
        flag: "load-balancer-pool"
    )
    var pool: AddressPool?
    @Setting(
        "Addresses from the pool for Ingresses, which fail over: one for each IP family, or auto.",
        flag: "ingress-addresses"
    )
    var ingressAddresses: [String]?

    /// The pool's addresses for Ingresses: empty for any, and nil to use the nodes' own addresses.
    private var chosenAddresses: [IPAddress]? { self.ingressAddresses?.compactMap { IPAddress($0) } }

    package var logNames: [String] { ["load-balancers", "load-balancer-ports"] }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard let pool = self.pool else {
            if self.ingressAddresses != nil { problems.add(self.$ingressAddresses, "needs \(self.$pool)") }
            return
        }
        if !self.enabled || options.hasCloudProvider {
            problems.add(self.$pool, "is of no use with \(self.$enabled) false or \(options.node.$cloudProvider)")
        }
        for (setting, range) in options.ranges where pool.overlaps(range) {
            problems.add(self.$pool, "overlaps \(setting) \(range)")
        }
        if options.controlPlane.virtualIP.map(pool.contains) == true {
            problems.add(options.controlPlane.$virtualIP, "lies in \(self.$pool)")
        }
        let families = Set((self.chosenAddresses ?? []).filter(pool.contains).map(\.family)).intersection(
            options.families
        )
        if let texts = self.ingressAddresses, texts != ["auto"], families.count != texts.count {
            problems.add(
                self.$ingressAddresses,
                "must be auto, or one address from \(pool) for each of the cluster's IP families"
            )
        }
    }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        [IngressAddressService(addresses: self.chosenAddresses, settings: options.ingress.routing).desired]
    }

    /// Returns the controller even if the component is disabled, so that it takes back the addresses that it assigned.
    package func controllers(_ options: ClusterOptions) -> [any Controller] {
        let record = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.hostsConfigMap)
        let ingress = options.ingress
        let controller = BalancerAddressController(
            self.supply(options),
            ingressRecord: ingress.enabled ? record : nil,
            ingressNodes: ingress.routing.nodes
        )
        return [controller]
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard node.hasOwnControlPlane, self.supply(node.options) != .off else { return [] }
        var agent = BalancerAgent(
            nodeName: node.options.nodeName,
            nodeAddress: node.options.nodeAddress,
            client: node.registration.client,
            clock: node.clock,
            logger: node.logger.of("load-balancers")
        )
        agent.ownPorts = node.options.ports.filter(\.isVital).map(\.port)
        let haproxy = IngressComponent.haproxy(node.options)
        agent.ingress = (IngressAddressService.key, { haproxy.configurationVersion != nil && haproxy.isRunning })
        let run: ComponentTask = (
            "load-balancers", { [agent] in try await agent.run(seed: .random(in: 0...UInt64.max)) }
        )
        guard NamedClusterRecord.current != nil else { return [run] }
        return [run, ("load-balancer-ports", { try await Self.recordPorts(on: node) })]
    }

    /// Only a named cluster records any. Elsewhere, its tenants must not be able to open ports of the host.
    package func watchPublishedPorts(_ options: ClusterOptions) -> PortWatch {
        let record = ClusterLayout(options).balancerPorts
        return { Set(record.lines.compactMap { Int($0) }) }
    }

    /// Keeps the record of the TCP ports of the load balancers that have this node's address.
    private static func recordPorts(on node: NodeContext) async throws {
        let informers = SharedInformers(node.registration.client, logger: node.logger.of("load-balancers"))
        let services = try informers.informer(CoreV1.Service.self, fieldSelector: "spec.type=LoadBalancer")
        try await informers.run("published ports", passingEvery: NodeContext.followInterval) {
            let own = services.list().filter {
                $0.status.loadBalancer.ingress.contains { $0.ip == node.options.nodeAddress }
            }
            let ports = own.flatMap(\.spec.ports).filter { $0.protocol == .tcp }.map { "\($0.port)" }
            try node.layout.balancerPorts.write(ports.sorted())
        }
    }

    private func supply(_ options: ClusterOptions) -> BalancerAddressController.Supply {
        guard self.enabled, !options.hasCloudProvider else { return .off }
        return self.pool.map { .pool($0) } ?? .nodes
    }
}
