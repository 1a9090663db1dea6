internal import Core

/// An address of either family as a number: IPv4 is mapped (`::ffff:0:0/96`), so that one `RangeSet` holds blocks of
/// both. Ranges are half-open, and so leave out the last multicast address of IPv6.
typealias PolicyAddress = UInt128

extension IPAddress {
    var policyAddress: PolicyAddress { self.isIPv4 ? IPFamily.mapped.lowerBound + self.number : self.number }
}

extension CIDR {
    /// The addresses of a pod CIDR that belong to its node: the tunnel's and the gateway's.
    var nodeSources: [PolicyAddress] { [0, 1].compactMap { self.address(at: $0)?.policyAddress } }

    /// The range's addresses. An IPv6 block contains no IPv4 addresses, even if it is `::/0`.
    var policyAddresses: RangeSet<PolicyAddress> {
        let first = self.masked.address.policyAddress
        let last = first | ~(PolicyAddress.max << self.hostBits)
        return RangeSet(first..<(last == .max ? last : last + 1)).intersection(self.family.policyAddresses)
    }
}

extension IPFamily {
    fileprivate static let mapped: Range<PolicyAddress> = 0xFFFF << 32..<1 << 48

    var policyAddresses: RangeSet<PolicyAddress> {
        self == .ipv4 ? RangeSet(Self.mapped) : RangeSet(0..<PolicyAddress.max).subtracting(RangeSet(Self.mapped))
    }

    func includes(_ address: PolicyAddress) -> Bool { Self.mapped.contains(address) == (self == .ipv4) }
}

extension [RangeSet<PolicyAddress>] {
    /// Splits the blocks into disjoint ranges, because nftables rejects overlaps. Each range comes with the indices of
    /// all blocks that contain it.
    func disjointPieces(of family: IPFamily) -> [(range: Range<PolicyAddress>, indices: Set<Int>)] {
        // The ranges of one set neither overlap nor touch, so each of their bounds switches it on or off.
        var switches: [PolicyAddress: Set<Int>] = [:]
        let own = family.policyAddresses
        for (index, addresses) in self.enumerated() {
            for range in addresses.intersection(own).ranges {
                for bound in [range.lowerBound, range.upperBound] { switches[bound, default: []].insert(index) }
            }
        }
        let bounds = switches.keys.sorted()
        var active: Set<Int> = []
        return zip(bounds, bounds.dropFirst()).map { start, end in
            active.formSymmetricDifference(switches[start] ?? [])
            return (start..<end, active)
        }
    }
}
