internal import Core

/// A Service CIDR, such as `10.96.0.0/12`. As in Kubernetes, it has at most 20 host bits.
struct ClusterIPRange: Hashable, Sendable {
    private let range: CIDR
    let text: String

    /// Nil when the text is no such range.
    init?(_ text: String) {
        guard let range = CIDR(text), !range.address.isMapped, (2...20).contains(range.hostBits) else { return nil }
        self.range = range
        self.text = text
    }

    var family: IPFamily { self.range.family }

    /// The number of addresses that can be allocated. It excludes the network address, the IPv4 broadcast address, and
    /// IPv6 addresses beyond the first 65,536.
    var usableCount: Int {
        self.family == .ipv4 ? (1 << self.range.hostBits) - 2 : (1 << min(16, self.range.hostBits)) - 1
    }

    /// The text of a usable address.
    func address(at index: Int) -> String { self.range.address(at: index + 1)?.description ?? "" }

    /// Returns the index of an address among the usable ones; nil if it is not one of them.
    func index(of text: String) -> Int? {
        guard let address = IPAddress(keepingMapped: text), let index = self.range.index(of: address) else {
            return nil
        }
        return (1...self.usableCount).contains(index) ? index - 1 : nil
    }
}
