package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Wire

/// Gives every Service of type LoadBalancer that names no `loadBalancerClass` its addresses: those of the nodes, or
/// some of a pool. The Services' status is the only record, so that a restart changes nothing.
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
        let isBalanced = service.spec.type == .loadBalancer || BalancerAddressSource(of: service) != nil
        let isExposed = isBalanced || service.spec.type == .nodePort || !service.spec.externalIPs.isEmpty
        return (isBalanced ? ["balanced"] : []) + (isExposed ? ["exposed"] : [])
    }

    private let supply: Supply

    /// Makes the controller.
    package init(_ supply: Supply) { self.supply = supply }

    package var watches: [Watch<ObjectKey>] {
        let services = Watch(CoreV1.Service.resource, indexes: [Self.byConcern]) { change, world in
            let isExposed = [change.old, change.new].contains { $0.map(Self.byConcern.values)?.isEmpty == false }
            return isExposed ? Self.work(in: world) : []
        }
        let nodes = Watch<ObjectKey>.nodes(by: { BalancerNode($0) }) { _, world in Self.work(in: world) }
        guard self.supply == .nodes else { return [services, nodes] }
        let slices = Watch(DiscoveryV1.EndpointSlice.resource, indexes: [.slicesByService]) { change, world in
            let name = change.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] ?? ""
            let service = world.get(CoreV1.Service.self, ObjectKey(namespace: change.metadata.namespace, name: name))
            return service?.spec.externalTrafficPolicy == .local ? Self.work(in: world) : []
        }
        let pods = Watch<ObjectKey>(CoreV1.Pod.resource, indexes: [NodeAddressGrants.byHostPort]) { change, world in
            let work = Self.work(in: world)
            guard !work.isEmpty else { return [] }
            let ports = [change.old, change.new].map { $0.map(NodeAddressGrants.byHostPort.values) ?? [] }
            return ports[0] == ports[1] ? [] : work
        }
        return [services, nodes, slices, pods]
    }

    private static func work(in world: borrowing World) -> [ObjectKey] {
        world[CoreV1.Service.resource].count(by: Self.byConcern.name, "balanced") == 0 ? [] : [Self.key]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let exposed = world.list(CoreV1.Service.self, by: Self.byConcern, "exposed")
        let isOurs = { (service: CoreV1.Service) in
            self.supply != .off && service.spec.type == .loadBalancer && service.spec.loadBalancerClass == nil
        }
        // The sort is stable, so Services created in the same second stay in the order of their names.
        let ours = exposed.filter(isOurs)
            .sorted { $0.metadata.creationTimestamp.instant < $1.metadata.creationTimestamp.instant }
        let nodes = world.list(CoreV1.Node.self).map(BalancerNode.init)
        let grants: [AddressGrant] =
            switch self.supply {
            case .off: []
            case .nodes: NodeAddressGrants(nodes: nodes, exposed: exposed).grants(for: ours, world)
            case .pool(let pool): PoolAddressGrants(pool: pool, nodes: nodes, exposed: exposed).grants(for: ours)
            }
        let former = exposed.filter { !isOurs($0) && BalancerAddressSource(of: $0) != nil }
        return Reconciliation(former.map(Self.release) + grants.compactMap { $0.write(now: now) })
    }

    private static func release(_ service: CoreV1.Service) -> Write {
        var updated = service
        updated.status.conditions.removeAll { BalancerAddressSource(rawValue: $0.type) != nil }
        updated.status.loadBalancer.ingress = []
        var write = Write.updateStatus(updated).tolerating(.notFound)
        write.onSuccess = EventNote(
            object: service,
            type: .normal,
            reason: "DeletedLoadBalancer",
            message: "Deleted load balancer"
        )
        return write
    }
}
