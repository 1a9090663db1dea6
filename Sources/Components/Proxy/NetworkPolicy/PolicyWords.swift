internal import Core
internal import KubernetesAPI

/// The nft names and expressions for one direction and IP family.
struct PolicyWords {
    let direction: ParsedPolicy.Direction
    let family: IPFamily

    /// The suffix of the names of the family's chains and maps.
    var suffix: String { self.family == .ipv4 ? "" : "6" }
    /// The name of the main chain, which is also the prefix of the other chains' names.
    var name: String { self.direction.rawValue + self.suffix }
    var verdictsType: String { "\(self.family.nftAddressType) : verdict" }
    var source: String { "ip\(self.suffix) saddr" }
    var destination: String { "ip\(self.suffix) daddr" }
    var hopLimit: String { self.family == .ipv4 ? "ip ttl" : "ip6 hoplimit" }
    /// The packet's field with the address of the node's pod.
    var pod: String { self.direction == .ingress ? self.destination : self.source }
    /// The packet's field with the address of the other end.
    var peer: String { self.direction == .ingress ? self.source : self.destination }

    /// Returns the addresses that belong to this family, formatted for nft.
    func texts(_ addresses: some Sequence<PolicyAddress>) -> [String] {
        addresses.filter(self.family.includes).map(NftText.address)
    }
}

/// Formats values in nft's syntax.
enum NftText {
    static func address(_ address: PolicyAddress) -> String {
        guard IPFamily.ipv4.includes(address) else { return IPAddress(number: address, family: .ipv6).description }
        let number = UInt32(truncatingIfNeeded: address)
        return "\(number >> 24).\(number >> 16 & 255).\(number >> 8 & 255).\(number & 255)"
    }

    static func range<Number: BinaryInteger>(_ range: Range<Number>, _ text: (Number) -> String) -> String {
        let first = range.lowerBound
        let last = range.upperBound - 1
        return first == last ? text(first) : "\(text(first))-\(text(last))"
    }

    /// The rules that give packets to these ports a verdict.
    static func rules(for ports: [PolicyPorts.Transport: RangeSet<Int>], verdict: String) -> [String] {
        PolicyPorts.Transport.allCases.compactMap { transport in
            guard let numbers = ports[transport], !numbers.isEmpty else { return nil }
            let ranges = numbers.ranges.map { Self.range($0) { "\($0)" } }
            return "meta l4proto \(transport.rawValue) th dport { \(ranges.joined(separator: ", ")) } \(verdict)"
        }
    }

    /// Returns a hash for use in a name. Swift's hashes have a secret key for each process, so that no tenant can craft
    /// a policy whose chain takes the name of another's. A new process replaces the whole table.
    static func fingerprint(_ value: some Hashable) -> String {
        String(UInt(bitPattern: value.hashValue), radix: 36)
    }
}
