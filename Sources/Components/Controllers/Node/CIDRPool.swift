package import Core

/// Allocates equal subnets of a network, the lowest free one first.
package struct CIDRPool: Hashable, Sendable {
    /// The maximum number of subnets that are considered.
    private static let partsMax = 1 << 16

    private let range: CIDR
    private let partBits: Int

    /// Creates a pool of subnets of `range` with the prefix length `partBits`; nil if that length does not fit.
    package init?(range: CIDR, partBits: Int) {
        guard range.prefixLength >= 8, range.prefixLength <= partBits, partBits <= range.family.bits - 2 else {
            return nil
        }
        self.range = range.masked
        self.partBits = partBits
    }

    /// Returns the lowest `count` subnets that are not among `taken`; fewer when there are no more.
    package func free(_ count: Int, taken: Set<CIDR>) -> [CIDR] {
        var parts: [CIDR] = []
        for index in 0..<Self.partsMax {
            guard parts.count < count, let part = self.range.subnet(at: index, prefixLength: self.partBits) else {
                break
            }
            if !taken.contains(part) { parts.append(part) }
        }
        return parts
    }
}

extension CIDR {
    /// The prefix length of each node's subnet of this pod CIDR: /24 or /64, as in Kubernetes. An IPv6 range of a
    /// single /64 or less, which is all that many sites have, gets smaller subnets.
    package var nodeMaskSize: Int {
        if self.family == .ipv4 { return max(24, self.prefixLength) }
        return self.prefixLength < 64 ? 64 : max(self.prefixLength, min(self.prefixLength + 16, 120))
    }
}
