internal import Balancer
package import ControllerRuntime
internal import Controllers
internal import Core
package import DesiredObjects
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
package import NodeConfiguration
internal import NodeState
internal import Settings
internal import Supervision

extension BalancerSection: NodeComponent {
    package var logNames: [String] { ["load-balancers", "load-balancer-ports"] }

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
        let haproxy = IngressSection.haproxy(node.options)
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
        return { Set(record.readOrEmpty().compactMap { Int($0) }) }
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
            try node.layout.balancerPorts.update(ports.sorted())
        }
    }

    private func supply(_ options: ClusterOptions) -> BalancerAddressController.Supply {
        guard self.enabled, !options.hasCloudProvider else { return .off }
        return self.pool.map { .pool($0) } ?? .nodes
    }
}
