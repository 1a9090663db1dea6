internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The facts about a Node that load balancers' addresses depend on.
struct BalancerNode: Equatable, Sendable {
    let name: String
    /// True if the node is ready and not excluded.
    let isServing: Bool
    /// True if what the node reports can be believed: it is trusted, or has been chosen to serve ingress.
    let isTrusted: Bool
    /// Its external addresses, then its internal ones.
    private(set) var addresses: [IPAddress]
    /// See `Node.balancerPorts`.
    let ports: [String: Bool]

    init(_ node: CoreV1.Node, chosen: [LabelSelector]) {
        self.name = node.metadata.name
        self.isTrusted = NodeTrust(of: node, ingressNodes: chosen) >= .traffic
        self.isServing =
            !node.isExcludedFromLoadBalancers
            && node.status.isReady
        self.addresses = [.externalIP, .internalIP].flatMap { type in
            node.status.addresses.filter { $0.type == type }.compactMap { IPAddress($0.address) }
        }
        self.ports = node.balancerPorts
    }

    /// Returns the nodes in their order. An address counts only for the oldest trusted node that reports it, since
    /// another could otherwise declare that one's ports free.
    static func all(_ nodes: [CoreV1.Node], chosen: [LabelSelector]) -> [BalancerNode] {
        var all = nodes.map { BalancerNode($0, chosen: chosen) }
        var taken: Set<IPAddress> = []
        let ranks = zip(all, nodes).map { ($0.isTrusted ? 0 : 1, $1.metadata.creationTimestamp.instant) }
        for index in all.indices.sorted(by: { ranks[$0] < ranks[$1] }) {
            all[index].addresses.removeAll(where: taken.contains)
            taken.formUnion(all[index].addresses)
        }
        return all
    }
}
