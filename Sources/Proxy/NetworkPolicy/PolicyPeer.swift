internal import Core
internal import KubernetesAPI
internal import Wire

/// A NetworkPolicy peer: the other end of a connection that a rule allows.
enum PolicyPeer: Hashable, Sendable {
    /// An `ipBlock` without its exceptions, as IPv4 numbers.
    case addresses(RangeSet<Int>)
    /// A `podSelector` alone, in the policy's own namespace.
    case neighbours(LabelSelector, namespace: String)
    /// A `namespaceSelector`, with or without a `podSelector`.
    case pods(LabelSelector, namespaces: LabelSelector)

    /// The peer of a rule that names none.
    static let everyone = PolicyPeer.addresses(RangeSet(0..<1 << 32))

    /// Nil for a peer that allows nothing: an IPv6 block, or what validation should have refused.
    init?(_ peer: NetworkingV1.NetworkPolicyPeer, namespace: String) {
        if let block = peer.ipBlock {
            let exceptions = block.except.compactMap { CIDR($0)?.ipv4Numbers }
            guard let range = CIDR(block.cidr)?.ipv4Numbers, exceptions.count == block.except.count else { return nil }
            self = .addresses(RangeSet(range).subtracting(RangeSet(exceptions)))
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

extension IPAddress {
    /// The address as a number; nil for IPv6.
    var ipv4Number: Int? { self.isIPv4 ? self.bytes.reduce(0) { $0 << 8 | Int($1) } : nil }
}

extension CIDR {
    /// The range's addresses as numbers; nil for IPv6.
    var ipv4Numbers: Range<Int>? { self.masked.address.ipv4Number.map { $0..<$0 + 1 << (32 - self.prefixLength) } }
}
