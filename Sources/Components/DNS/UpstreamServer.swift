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
        let addresses = text.split(separator: "\n").compactMap { line -> IPAddress? in
            let words = line.split(whereSeparator: \.isWhitespace)
            return words.count >= 2 && words[0] == "nameserver" ? IPAddress(String(words[1])) : nil
        }
        return addresses.prefix(Self.countMax).map { UpstreamServer(address: $0.description) }
    }
}

extension UpstreamServer {
    /// Reads `192.0.2.1`, `192.0.2.1:5353`, `2001:db8::1` or `[2001:db8::1]:5353`.
    init?(_ text: String, defaultPort: Int = 53) {
        if let address = IPAddress(text) {
            self.init(address: address.description, port: defaultPort)
            return
        }
        guard let colon = text.lastIndex(of: ":"), let port = UInt16(text[colon...].dropFirst()), port > 0,
            let address = IPAddress(text[..<colon].filter { $0 != "[" && $0 != "]" })
        else { return nil }
        self.init(address: address.description, port: Int(port))
    }
}
