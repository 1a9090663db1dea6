package import Core

/// Hands out equal parts of a network, the lowest free first.
package struct CIDRPool: Hashable, Sendable {
    /// The parts that are looked at, of a network that has more.
    private static let partsMax = 1 << 16

    private let range: CIDR
    private let partBits: Int

    /// A pool over `range` of parts with a mask of `partBits`; nil where that makes no sense.
    package init?(range: CIDR, partBits: Int) {
        guard range.prefixLength >= 8, range.prefixLength <= partBits, partBits <= range.family.bits - 2 else {
            return nil
        }
        self.range = range.masked
        self.partBits = partBits
    }

    /// The lowest part that is not among `taken`; nil when there is none left.
    package func free(taken: Set<CIDR>) -> CIDR? {
        for index in 0..<Self.partsMax {
            guard let part = self.range.subnet(at: index, prefixLength: self.partBits) else { break }
            if !taken.contains(part) { return part }
        }
        return nil
    }
}

extension CIDR {
    /// The mask of each node's part of this range of pod IPs: /24 or /64, as in Kubernetes. Of a single /64 or less,
    /// which is all that many sites have, the parts are smaller.
    package var nodeMaskSize: Int {
        if self.family == .ipv4 { return max(24, self.prefixLength) }
        return self.prefixLength < 64 ? 64 : max(self.prefixLength, min(self.prefixLength + 16, 120))
    }
}
