internal import Core
internal import DNSMessages
internal import NIOCore

/// An address as DNS speaks of it: as data, as a label, and as a name of its own.
extension IPAddress {
    /// The address of a peer.
    init?(_ peer: SocketAddress) {
        guard let text = peer.ipAddress else { return nil }
        self.init(text)
    }

    var data: DNSRecord.Data {
        self.isIPv4 ? .a(self.bytes) : .aaaa(self.bytes)
    }

    /// The label of an endpoint without a hostname: `10-244-0-5`.
    var label: String {
        String(self.description.map { $0 == "." || $0 == ":" ? "-" : $0 })
    }

    /// The name of the address's PTR record (RFC 1035 §3.5, RFC 3596 §2.5).
    var reverseName: DNSName {
        let labels: [String]
        if self.isIPv4 {
            labels = self.bytes.reversed().map(String.init) + ["in-addr", "arpa"]
        } else {
            let nibbles = self.bytes.flatMap { [$0 >> 4, $0 & 0xF] }.reversed()
            labels = nibbles.map { String($0, radix: 16) } + ["ip6", "arpa"]
        }
        return DNSName(labels: labels.map { Array($0.utf8) }) ?? .root
    }
}
