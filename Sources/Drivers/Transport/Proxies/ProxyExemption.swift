internal import Core

/// One entry of `NO_PROXY`, with the meaning that Go's `httpproxy` package gives it.
struct ProxyExemption: Hashable, Sendable {
    private enum Hosts: Hashable {
        case all
        case range(CIDR)
        case address(IPAddress)
        /// The names that end in a suffix, which begins with a dot.
        case subdomains(String)
        /// A name and its subdomains.
        case domain(String)
    }

    private let hosts: Hosts
    /// Empty for every port.
    private let port: String

    /// Parses an entry. Returns nil for one without a host, which Go ignores.
    init?(_ entry: Substring) {
        let isSpace: (UInt8) -> Bool = { $0 == 0x20 || (0x09...0x0D).contains($0) }
        let bytes = entry.utf8.drop(while: isSpace).reversed().drop(while: isSpace).reversed()
        let text = String(decoding: bytes, as: UTF8.self).lowercased()
        let (host, port) = Self.split(text) ?? (text, "")
        guard !host.isEmpty else { return nil }
        self.port = port
        if text == "*" {
            self.hosts = .all
        } else if let range = CIDR(text) {
            self.hosts = .range(range)
        } else if let address = IPAddress(host) {
            self.hosts = .address(address)
        } else if host.hasPrefix("*.") || host.hasPrefix(".") {
            self.hosts = .subdomains(String(host.trimmingPrefix("*")))
        } else {
            self.hosts = .domain(host)
        }
    }

    /// Splits `host:port` or `[host]:port`. Returns nil for anything else, such as a bare IPv6 address.
    private static func split(_ text: String) -> (host: String, port: String)? {
        guard let colon = text.lastIndex(of: ":") else { return nil }
        let host = text[..<colon]
        let port = String(text[colon...].dropFirst())
        if host.hasPrefix("["), host.hasSuffix("]") { return (String(host.dropFirst().dropLast()), port) }
        return host.contains(":") ? nil : (String(host), port)
    }

    /// True if the entry matches a host, which is in lower case. Names are never resolved for this.
    func covers(_ host: String, address: IPAddress?, port: Int) -> Bool {
        guard self.port.isEmpty || self.port == "\(port)" else { return false }
        return switch self.hosts {
        case .all: true
        case .range(let range): address.map { range.contains($0) } ?? false
        case .address(let own): address == own
        case .subdomains(let suffix): address == nil && host.hasSuffix(suffix)
        case .domain(let name): address == nil && (host == name || host.hasSuffix("." + name))
        }
    }
}
