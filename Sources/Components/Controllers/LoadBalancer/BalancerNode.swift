internal import Core
internal import KubernetesAPI

/// The facts about a Node that load balancers' addresses depend on.
struct BalancerNode: Equatable, Sendable {
    let name: String
    /// True if the node is ready and not excluded.
    let isServing: Bool
    /// Its external addresses, then its internal ones.
    private(set) var addresses: [IPAddress]
    /// See `Node.balancerPorts`.
    let ports: [String: Bool]

    init(_ node: CoreV1.Node) {
        self.name = node.metadata.name
        self.isServing =
            !node.isExcludedFromLoadBalancers
            && node.status.conditions.contains { $0.type == .ready && $0.status == .true }
        self.addresses = [.externalIP, .internalIP].flatMap { type in
            node.status.addresses.filter { $0.type == type }.compactMap { IPAddress($0.address) }
        }
        self.ports = node.balancerPorts
    }

    /// Returns the nodes in their order. An address counts only for the oldest node that reports it, since another
    /// could otherwise declare that one's ports free.
    static func all(_ nodes: [CoreV1.Node]) -> [BalancerNode] {
        var all = nodes.map(BalancerNode.init)
        var taken: Set<IPAddress> = []
        let ages = nodes.map(\.metadata.creationTimestamp.instant)
        for index in all.indices.sorted(by: { ages[$0] < ages[$1] }) {
            all[index].addresses.removeAll(where: taken.contains)
            taken.formUnion(all[index].addresses)
        }
        return all
    }
}
