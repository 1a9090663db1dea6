internal import Core

/// The range that cluster IPs come from: IPv4, `10.96.0.0/12` and none greater, as in Kubernetes.
struct ClusterIPRange: Hashable, Sendable {
    private let range: CIDR
    let text: String

    /// Nil when the text is no such range.
    init?(_ text: String) {
        guard let range = CIDR(text), range.address.isIPv4, (12...30).contains(range.prefixLength) else { return nil }
        self.range = range
        self.text = text
    }

    /// The addresses that can be given out: all but the first, the network's own, and the last, the broadcast address.
    var usableCount: Int { (1 << (32 - self.range.prefixLength)) - 2 }

    /// The text of a usable address.
    func address(at index: Int) -> String { self.range.address(at: index + 1)?.description ?? "" }

    /// The place of an address among the usable ones; nil when it is none of them.
    func index(of text: String) -> Int? {
        guard let address = IPAddress(keepingMapped: text), let index = self.range.index(of: address) else {
            return nil
        }
        return (1...self.usableCount).contains(index) ? index - 1 : nil
    }
}
