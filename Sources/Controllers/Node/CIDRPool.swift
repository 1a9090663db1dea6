internal import Core

/// Hands out equal parts of an IPv4 network, the lowest free first.
package struct CIDRPool: Hashable, Sendable {
    private let range: CIDR
    private let partBits: Int
    private let count: Int

    /// A pool over `cidr` ("10.244.0.0/16") of parts with a mask of `partBits`; nil where that makes no sense.
    package init?(cidr: String, partBits: Int) {
        guard let range = CIDR(cidr), range.address.isIPv4 else { return nil }
        let bits = range.prefixLength
        guard (8...30).contains(bits), (bits...30).contains(partBits), partBits - bits <= 16 else { return nil }
        self.range = range.masked
        self.partBits = partBits
        self.count = 1 << (partBits - bits)
    }

    /// The lowest part that is not among `taken`; nil when there is none left.
    package func free(taken: Set<String>) -> String? {
        (0..<self.count).lazy.compactMap { self.range.subnet(at: $0, prefixLength: self.partBits)?.description }
            .first { !taken.contains($0) }
    }
}
