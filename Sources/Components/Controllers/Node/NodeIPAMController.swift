package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Assigns every node a pod CIDR from each of the cluster's pod networks.
package struct NodeIPAMController: Controller {
    package static let name = "node-ipam-controller"
    /// All nodes share one key, so that no subnet is given out twice.
    private static let key = ObjectKey(name: "nodes")

    private let pools: [CIDRPool]

    /// Creates the controller that allocates subnets from `pools`, one per IP family.
    package init(pools: [CIDRPool]) {
        self.pools = pools
    }

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Node.resource) { change, _ in
                let isBare = change.new.map { CoreV1.Node(underlying: $0).spec.podCIDR.isEmpty } ?? true
                return isBare ? [Self.key] : []
            }
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let nodes = world.list(CoreV1.Node.self)
        let bare = nodes.filter { $0.spec.podCIDR.isEmpty && !$0.metadata.isDeleting }
        guard !bare.isEmpty else { return Reconciliation() }
        let taken = Set(nodes.flatMap { $0.spec.podCIDRs + [$0.spec.podCIDR] }.compactMap { CIDR($0)?.masked })
        var result = Reconciliation()
        let free = self.pools.map { $0.free(bare.count, taken: taken) }
        for (place, node) in bare.enumerated() {
            let parts = free.compactMap { $0.dropFirst(place).first }
            guard let first = parts.first, parts.count == self.pools.count else {
                result.events.append(
                    EventNote(
                        object: node,
                        type: .normal,
                        reason: "CIDRNotAvailable",
                        message: "Node \(node.metadata.name) status is now: CIDRNotAvailable"
                    )
                )
                continue
            }
            var updated = node
            updated.spec.podCIDR = first.description
            updated.spec.podCIDRs = parts.map(\.description)
            result.writes.append(.update(updated).tolerating(.notFound))
        }
        return result
    }
}
