internal import ClientSession
internal import NIOCore

/// An address of this machine to listen on.
struct ListenAddress: Hashable, Sendable {
    var host: String
    /// True if another address can substitute for this one: `localhost` is two addresses, of which one is enough.
    var isOptional: Bool

    var isIPv6: Bool { self.host.contains(":") }
    /// The protocol as kubectl's errors name it.
    var network: String { self.isIPv6 ? "tcp6" : "tcp4" }

    func withPort(_ port: UInt16) -> String {
        self.isIPv6 ? "[\(self.host)]:\(port)" : "\(self.host):\(port)"
    }

    /// Reads addresses and `localhost`; in order, each once.
    ///
    /// - Throws: `CommandError` for anything else.
    static func parse(_ texts: [String]) throws -> [ListenAddress] {
        var addresses: [String: ListenAddress] = [:]
        for text in texts {
            if text == "localhost" {
                for host in ["127.0.0.1", "::1"] where addresses[host] == nil {
                    addresses[host] = ListenAddress(host: host, isOptional: true)
                }
            } else if (try? SocketAddress(ipAddress: text, port: 0)) != nil {
                addresses[text] = ListenAddress(host: text, isOptional: false)
            } else {
                throw CommandError("\(text) is not a valid IP")
            }
        }
        return addresses.values.sorted { $0.host < $1.host }
    }
}
