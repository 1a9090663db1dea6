internal import Core

/// An upstream server, to which names outside the cluster are forwarded.
struct UpstreamServer: Hashable, Sendable, CustomStringConvertible {
    /// The number of servers that are used from one file, the same as in the C library.
    private static let countMax = 3

    var address: String
    var port = 53

    var description: String { "\(self.address.asURLHost):\(self.port)" }

    /// The servers that a resolv.conf(5) names.
    static func all(inResolvConf text: String) -> [UpstreamServer] {
        let addresses = text.split(separator: "\n").compactMap { line -> String? in
            let words = line.split(whereSeparator: \.isWhitespace)
            return words.count >= 2 && words[0] == "nameserver" ? Self.address(String(words[1])) : nil
        }
        return addresses.prefix(Self.countMax).map { UpstreamServer(address: $0) }
    }

    /// Returns an address in its usual form. One of IPv6 may name its link, as in `fe80::1%eth0` (RFC 4007 §11).
    private static func address(_ text: String) -> String? {
        let (bare, link) = text.cut(at: "%")
        guard let address = IPAddress(bare) else { return nil }
        guard let link else { return address.description }
        return address.bytes.count == 16 && !link.isEmpty ? "\(address)%\(link)" : nil
    }
}

extension UpstreamServer {
    /// Reads `192.0.2.1`, `192.0.2.1:5353`, `2001:db8::1` or `[2001:db8::1]:5353`.
    init?(_ text: String, defaultPort: Int = 53) {
        if let address = Self.address(text) {
            self.init(address: address, port: defaultPort)
            return
        }
        guard let colon = text.lastIndex(of: ":"), let port = UInt16(text[colon...].dropFirst()), port > 0,
            let address = Self.address(text[..<colon].filter { $0 != "[" && $0 != "]" })
        else { return nil }
        self.init(address: address, port: Int(port))
    }
}
