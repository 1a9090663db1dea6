internal import Core
internal import NIOCore

/// The form of an address in a DNS label.
extension IPAddress {
    /// The label of a pod, and of an endpoint without a hostname: `10-244-0-5`, `2001-db8--5`, `2001-db8--0`.
    var label: String {
        let label = String(self.description.map { $0 == "." || $0 == ":" ? "-" : $0 })
        return label.hasSuffix("-") ? label + "0" : label
    }

    /// The inverse of `label`.
    init?(label: ArraySlice<UInt8>) {
        let text = String(decoding: label, as: UTF8.self)
        guard !text.contains("."), !text.contains(":"),
            let address = IPAddress(text.replacing("-", with: ".")) ?? IPAddress(text.replacing("-", with: ":"))
        else { return nil }
        self = address
    }
}

/// An address of either family as one number, which needs no allocation: IPv4 is mapped (`::ffff:0:0/96`).
extension UInt128 {
    private static let ipv4Reverse = WireName(known: "in-addr.arpa")
    private static let ipv6Reverse = WireName(known: "ip6.arpa")

    /// - Parameter bytes: 4 or 16, in network byte order.
    init(mapping bytes: some Collection<UInt8>) {
        self = bytes.reduce(bytes.count == 4 ? 0xFFFF : 0) { $0 << 8 | UInt128($1) }
    }

    /// The address of a peer.
    init?(mapping peer: SocketAddress) {
        guard let address = peer.ipAddress.flatMap({ IPAddress($0) }) else { return nil }
        self.init(mapping: address.bytes)
    }

    /// The address whose PTR record has this name (RFC 1035 §3.5, RFC 3596 §2.5).
    init?(reverseName name: WireName) {
        let isIPv4 = name.depth(below: Self.ipv4Reverse) == 4
        guard isIPv4 || name.depth(below: Self.ipv6Reverse) == 32 else { return nil }
        let (count, bits, radix) = isIPv4 ? (4, 8, 10) : (32, 4, 16)
        self = isIPv4 ? 0xFFFF << 32 : 0
        for index in 0..<count {
            let text = String(decoding: name.label(index), as: UTF8.self)
            guard let part = UInt8(text, radix: radix), Int(part) < 1 << bits, String(part, radix: radix) == text
            else { return nil }
            self |= UInt128(part) << (index * bits)
        }
    }

    var isMappedIPv4: Bool { self >> 32 == 0xFFFF }
}
