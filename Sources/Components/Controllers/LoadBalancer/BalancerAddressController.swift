package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient

/// Gives every Service of type LoadBalancer that names no `loadBalancerClass` its addresses: those of the nodes, or
/// some of a pool. The Services' status is the only record, so that a restart changes nothing. A Service whose
/// addresses another controller writes is left to that one.
package struct BalancerAddressController: Controller {
    /// The addresses that are given out.
    package enum Supply: Hashable, Sendable {
        /// No addresses are assigned, and those assigned earlier are withdrawn.
        case off
        case nodes
        case pool(AddressPool)
    }

    package static let name = "load-balancer-address-controller"
    package static let eventSource = ServiceLoadBalancerController.eventSource
    /// All Services share one key, so that no address or port is given out twice.
    private static let key = ObjectKey(name: "load-balancers")

    private static let byConcern = ObjectIndex("balancerConcern") { message in
        let service = CoreV1.Service(underlying: message)
        let isBalanced = service.spec.type == .loadBalancer || StatusOwnership(service).hasCondition
        let isExposed = isBalanced || service.spec.type == .nodePort || !service.spec.externalIPs.isEmpty
        return (isBalanced ? ["balanced"] : []) + (isExposed ? ["exposed"] : [])
    }

    private let supply: Supply
    private let ingressRecord: ObjectKey?
    private let ingressNodes: [LabelSelector]

    /// Makes the controller.
    /// - Parameters:
    ///   - ingressRecord: the ConfigMap whose entry `ports` lists the ports of the ingress: `80/TCP,443/TCP`.
    ///   - ingressNodes: the nodes that have been chosen to serve ingress, which count as trusted.
    package init(_ supply: Supply, ingressRecord: ObjectKey? = nil, ingressNodes: [LabelSelector] = []) {
        self.supply = supply
        self.ingressRecord = ingressRecord
        self.ingressNodes = ingressNodes
    }

    package var watches: [Watch<ObjectKey>] {
        let services = Watch(CoreV1.Service.resource, indexes: [Self.byConcern]) { change, world in
            let isExposed = [change.old, change.new].contains { $0.map(Self.byConcern.values(of:))?.isEmpty == false }
            return isExposed ? Self.work(in: world) : []
        }
        let nodes = Watch<ObjectKey>.nodes(by: { BalancerNode($0, chosen: self.ingressNodes) }) { _, world in
            Self.work(in: world)
        }
        guard self.supply == .nodes else { return [services, nodes] }
        let slices = Watch(DiscoveryV1.EndpointSlice.resource, indexes: [.slicesByService]) { change, world in
            let name = change.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] ?? ""
            let service = world.get(CoreV1.Service.self, ObjectKey(namespace: change.metadata.namespace, name: name))
            return service?.spec.externalTrafficPolicy == .local ? Self.work(in: world) : []
        }
        let pods = Watch<ObjectKey>(CoreV1.Pod.resource, indexes: [NodeAddressGrants.byHostPort]) { change, world in
            let work = Self.work(in: world)
            guard !work.isEmpty else { return [] }
            let ports = [change.old, change.new].map { $0.map(NodeAddressGrants.byHostPort.values(of:)) ?? [] }
            return ports[0] == ports[1] ? [] : work
        }
        let record = Watch<ObjectKey>(CoreV1.ConfigMap.resource) { change, world in
            ObjectKey(change.metadata) == self.ingressRecord ? Self.work(in: world) : []
        }
        .outlines { ObjectKey(ObjectMetadata.of($0)) == self.ingressRecord }
        return [services, nodes, slices, pods, record]
    }

    private static func work(in world: borrowing World) -> [ObjectKey] {
        world[CoreV1.Service.resource].count(by: Self.byConcern.name, "balanced") == 0 ? [] : [Self.key]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let exposed = world.list(CoreV1.Service.self, by: Self.byConcern, "exposed")
        let isOurs = { (service: CoreV1.Service) in
            self.supply != .off && service.spec.type == .loadBalancer && service.spec.loadBalancerClass == nil
        }
        let nodes = BalancerNode.all(world.list(CoreV1.Node.self), chosen: self.ingressNodes)
        var ours: [CoreV1.Service] = []
        var writes: [Write] = []
        for service in exposed {
            let ownership = StatusOwnership(service)
            if !isOurs(service) {
                if ownership.hasCondition { writes.append(ownership.release()) }
            } else if ownership.isCeded {
                continue
            } else if ownership.isContested(now: now, couldAssign: { self.couldAssign($0, nodes: nodes) }) {
                writes.append(ownership.cession(now: now))
            } else {
                ours.append(service)
            }
        }
        // The sort is stable, so Services created in the same second stay in the order of their names.
        ours.sort { $0.metadata.creationTimestamp.instant < $1.metadata.creationTimestamp.instant }
        let grants: [AddressGrant] =
            switch self.supply {
            case .off: []
            case .nodes:
                NodeAddressGrants(nodes: nodes, exposed: exposed, ingressPorts: self.ingressPorts(in: world))
                    .grants(for: ours, world)
            case .pool(let pool): PoolAddressGrants(pool: pool, nodes: nodes, exposed: exposed).grants(for: ours)
            }
        return Reconciliation(writes + grants.compactMap { $0.write(now: now) })
    }

    private func ingressPorts(in world: borrowing World) -> [String] {
        guard let key = self.ingressRecord else { return [] }
        return world.get(CoreV1.ConfigMap.self, key)?.ingressPorts ?? []
    }

    private func couldAssign(_ address: IPAddress, nodes: [BalancerNode]) -> Bool {
        if case .pool(let pool) = self.supply, pool.contains(address) { return true }
        return nodes.contains { $0.addresses.contains(address) }
    }
}
