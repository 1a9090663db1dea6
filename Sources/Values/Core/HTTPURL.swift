/// An absolute `http` or `https` URL, reduced to what a request needs. The fragment is dropped.
package struct HTTPURL: Hashable, Sendable {
    /// True for `https`.
    package var isSecure: Bool
    /// A DNS name or an IP address. An IPv6 address has no brackets here, and may have a zone (`fe80::1%eth0`).
    package var host: String
    /// The port that the URL names; nil if it relies on the default port of its scheme.
    package var explicitPort: Int?
    /// The request target: the path, which begins with a slash, and the query.
    package var path: String
    /// True if the URL had `user:password@` before its host. The credentials themselves are not kept.
    package private(set) var hasUserInfo = false

    /// Makes a URL from its components, without validating them.
    package init(isSecure: Bool, host: String, port: Int?, path: String) {
        self.isSecure = isSecure
        self.host = host
        self.explicitPort = port
        self.path = path.hasPrefix("/") ? path : "/" + path
    }

    /// Parses a URL to connect to. Returns nil for another scheme, a malformed host, a port outside 1 to 65535, or a
    /// control character.
    package init?(_ text: String) {
        self.init(URLParts(text))
        guard self.explicitPort != 0 else { return nil }
    }

    /// Parses `scheme://host:port` with nothing else in it, which is the form of etcd's client and peer URLs. Port 0 is
    /// accepted, because it lets a listener choose.
    package init?(origin text: String) {
        let parts = URLParts(text)
        guard parts.userInfo == nil, parts.path.isEmpty, parts.query == nil, parts.fragment == nil else { return nil }
        self.init(parts)
        guard self.explicitPort != nil else { return nil }
    }

    private init?(_ parts: URLParts) {
        guard parts.scheme == "http" || parts.scheme == "https",
            let (host, port) = Self.split(Array((parts.hostAndPort ?? "").utf8)[...]),
            let target = Self.requestTarget(parts)
        else { return nil }
        self.init(isSecure: parts.scheme == "https", host: host, port: port, path: target)
        self.hasUserInfo = parts.userInfo != nil
    }

    /// The port to connect to.
    package var port: Int { self.explicitPort ?? (self.isSecure ? 443 : 80) }

    /// The host, and the port if the URL names one, as in a `Host` header.
    package var authority: String { self.host.asURLHost + (self.explicitPort.map { ":\($0)" } ?? "") }

    /// The scheme, host and port. The port is always written, so that equal origins have equal texts.
    package var origin: String { "\(self.isSecure ? "https" : "http")://\(self.host.asURLHost):\(self.port)" }

    /// The path without the query and without trailing slashes, to put in front of other paths.
    package var pathPrefix: String {
        var prefix = self.pathWithoutQuery
        while prefix.hasSuffix("/") { prefix.unicodeScalars.removeLast() }
        return prefix
    }

    private var pathWithoutQuery: String { String(self.path[..<(self.path.firstIndex(of: "?") ?? self.path.endIndex)]) }

    /// True if the host is `localhost` or a loopback address.
    package var isLoopback: Bool { IPAddress.isLoopback(host: self.host) }

    /// Resolves a reference, such as a `Location` header, against this URL (RFC 3986 §5.2). Dot segments are left to
    /// the server. Returns nil if the result is not a valid `http` or `https` URL.
    package func resolve(_ reference: String) -> HTTPURL? {
        var parts = URLParts(reference)
        guard parts.scheme == nil else { return HTTPURL(reference) }
        guard parts.hostAndPort == nil else { return HTTPURL((self.isSecure ? "https:" : "http:") + reference) }
        let base = self.pathWithoutQuery
        if parts.path.isEmpty {
            guard parts.query != nil else { return self }
            parts.path = base
        } else if !parts.path.hasPrefix("/"), let slash = base.lastIndex(of: "/") {
            parts.path = "\(base[..<slash])/\(parts.path)"
        }
        return Self.requestTarget(parts).map {
            HTTPURL(isSecure: self.isSecure, host: self.host, port: self.explicitPort, path: $0)
        }
    }

    private static func split(_ authority: ArraySlice<UInt8>) -> (host: String, port: Int?)? {
        let host: String?
        let rest: ArraySlice<UInt8>
        if authority.first == UInt8(ascii: "["), let end = authority.firstIndex(of: UInt8(ascii: "]")) {
            host = Self.ipv6Host(authority[..<end].dropFirst())
            rest = authority[end...].dropFirst()
        } else {
            let name = authority.prefix { $0 != UInt8(ascii: ":") }
            host = Self.name(name)
            rest = authority[name.endIndex...]
        }
        guard let host, rest.isEmpty || rest.first == UInt8(ascii: ":") else { return nil }
        let digits = rest.dropFirst()
        guard !digits.isEmpty else { return (host, nil) }
        guard digits.allSatisfy(Self.isDigit), let port = UInt16(String(decoding: digits, as: UTF8.self)) else {
            return nil
        }
        return (host, Int(port))
    }

    /// The text between brackets: an IPv6 address, and optionally `%25` and a zone (RFC 6874).
    private static func ipv6Host(_ literal: ArraySlice<UInt8>) -> String? {
        let bytes = literal.prefix { $0 != UInt8(ascii: "%") }
        let address = String(decoding: bytes, as: UTF8.self)
        let zone = literal[bytes.endIndex...]
        guard IPAddress(keepingMapped: address)?.isIPv4 == false else { return nil }
        guard !zone.isEmpty else { return address }
        return zone.starts(with: "%25".utf8) ? Self.name(zone.dropFirst(3)).map { "\(address)%\($0)" } : nil
    }

    /// A non-empty text of unreserved characters (RFC 3986 §2.3). No resolver finds a host with any others.
    private static func name(_ bytes: ArraySlice<UInt8>) -> String? {
        let letters = UInt8(ascii: "a")...UInt8(ascii: "z")
        let isValid = bytes.allSatisfy { letters.contains($0 | 0x20) || Self.isDigit($0) || "-._~".utf8.contains($0) }
        return isValid && !bytes.isEmpty ? String(decoding: bytes, as: UTF8.self) : nil
    }

    private static func isDigit(_ byte: UInt8) -> Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) }

    /// The path and query, with spaces and non-ASCII bytes escaped; nil if they contain a control character.
    private static func requestTarget(_ parts: URLParts) -> String? {
        var target = ""
        for byte in (parts.path + (parts.query.map { "?" + $0 } ?? "")).utf8 {
            switch byte {
            case 0..<0x20, 0x7F: return nil
            case 0x21..<0x7F: target.unicodeScalars.append(Unicode.Scalar(byte))
            default: target += "%" + String(byte, radix: 16, uppercase: true)
            }
        }
        return target
    }
}
