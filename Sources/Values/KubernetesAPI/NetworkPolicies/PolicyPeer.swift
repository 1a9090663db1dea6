/// A NetworkPolicy peer: the other end of a connection that a rule allows.
package enum PolicyPeer: Hashable, Sendable {
    /// An `ipBlock` without its exceptions.
    case addresses(RangeSet<PolicyAddress>)
    /// A `podSelector` alone, in the policy's own namespace.
    case neighbours(LabelSelector, namespace: String)
    /// A `namespaceSelector`, with or without a `podSelector`.
    case pods(LabelSelector, namespaces: LabelSelector)

    /// The peer of a rule that names none.
    package static let everyone = PolicyPeer.addresses(RangeSet(0..<PolicyAddress.max))

    /// Returns nil for an invalid peer, which validation should have rejected. Such a peer allows nothing.
    package init?(_ peer: NetworkingV1.NetworkPolicyPeer, namespace: String) {
        if let block = peer.ipBlock {
            let exceptions = block.except.compactMap { CIDR($0)?.policyAddresses }
            guard let range = CIDR(block.cidr)?.policyAddresses, exceptions.count == block.except.count else {
                return nil
            }
            self = .addresses(range.subtracting(RangeSet(exceptions.flatMap(\.ranges))))
        } else if peer.namespaceSelector == nil {
            guard let pods = try? LabelSelector(peer.podSelector) else { return nil }
            self = .neighbours(pods, namespace: namespace)
        } else {
            guard let pods = try? LabelSelector(peer.podSelector ?? MetaV1.LabelSelector()),
                let namespaces = try? LabelSelector(peer.namespaceSelector)
            else { return nil }
            self = .pods(pods, namespaces: namespaces)
        }
    }
}
