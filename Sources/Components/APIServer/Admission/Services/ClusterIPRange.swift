internal import Core

/// A default Service range, such as `10.96.0.0/12`, as its bitmap numbers it. It has at most 20 host bits.
struct ClusterIPRange: Hashable, Sendable {
    let cidr: CIDR
    let text: String

    /// Nil when the text is no such range.
    init?(_ text: String) {
        guard let range = CIDR(text), !range.address.isMapped, (2...20).contains(range.hostBits) else { return nil }
        self.cidr = range.masked
        self.text = text
    }

    var family: IPFamily { self.cidr.family }

    /// The number of addresses in the bitmap. It excludes the network address, the IPv4 broadcast address, and
    /// IPv6 addresses beyond the first 65,536.
    var usableCount: Int {
        self.family == .ipv4 ? (1 << self.cidr.hostBits) - 2 : (1 << min(16, self.cidr.hostBits)) - 1
    }

    /// The text of a usable address.
    func address(at index: Int) -> String { self.cidr.address(at: index + 1)?.description ?? "" }

    /// Returns the indices of those addresses that are usable ones.
    func indices(of addresses: Set<IPAddress>) -> Set<Int> { Set(addresses.compactMap { self.index(of: "\($0)") }) }

    /// Returns the index of an address among the usable ones; nil if it is not one of them.
    func index(of text: String) -> Int? {
        guard let address = IPAddress(keepingMapped: text), let index = self.cidr.index(of: address) else {
            return nil
        }
        return (1...self.usableCount).contains(index) ? index - 1 : nil
    }
}
