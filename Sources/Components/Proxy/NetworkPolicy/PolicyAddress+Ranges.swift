internal import Core
internal import KubernetesAPI

extension CIDR {
    /// The addresses of a pod CIDR that belong to its node: the tunnel's and the gateway's.
    var nodeSources: [PolicyAddress] { [0, 1].compactMap { self.address(at: $0)?.policyAddress } }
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
