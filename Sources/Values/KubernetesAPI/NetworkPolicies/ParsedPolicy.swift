/// A NetworkPolicy with its selectors, blocks and ports parsed. Whatever cannot be read allows nothing.
package struct ParsedPolicy: Hashable, Sendable {
    /// A policy type; the raw value begins the names of its chains and maps.
    package enum Direction: String, CaseIterable, Sendable {
        case ingress, egress
    }

    /// The allowed ports by peer. Rules are only additive, so their order and grouping do not matter.
    package typealias Grants = [PolicyPeer: PolicyPorts]

    package let podSelector: LabelSelector
    /// An entry for each direction in which the selected pods are isolated.
    package private(set) var grants: [Direction: Grants] = [:]

    package init(_ policy: NetworkingV1.NetworkPolicy) {
        let spec = policy.spec
        let namespace = policy.metadata.namespace
        let selector = try? LabelSelector(spec.podSelector)
        self.podSelector = selector ?? .everything
        let rules: [(type: NetworkingV1.PolicyType, Direction, [([NetworkingV1.NetworkPolicyPeer], PolicyPorts)])] = [
            (.ingress, .ingress, spec.ingress.map { ($0.from, PolicyPorts($0.ports)) }),
            (.egress, .egress, spec.egress.map { ($0.to, PolicyPorts($0.ports)) }),
        ]
        for (type, direction, rules) in rules where spec.policyTypes.contains(type) {
            var grants = Grants()
            for (peers, ports) in rules where selector != nil {
                let parsed = peers.isEmpty ? [.everyone] : peers.compactMap { PolicyPeer($0, namespace: namespace) }
                for peer in parsed { grants[peer, default: PolicyPorts()].formUnion(ports) }
            }
            self.grants[direction] = grants
        }
    }
}
