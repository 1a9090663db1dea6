/// A version of the Internet Protocol, by the name that Kubernetes gives it.
package enum IPFamily: String, CaseIterable, Sendable {
    case ipv4 = "IPv4"
    case ipv6 = "IPv6"

    /// The length of an address in bits.
    package var bits: Int { self == .ipv4 ? 32 : 128 }

    /// The other IP family.
    package var other: IPFamily { self == .ipv4 ? .ipv6 : .ipv4 }
}

extension String {
    /// The host name or address as it is written before a port: an IPv6 address gets brackets (RFC 3986 §3.2.2).
    package var asURLHost: String { self.contains(":") && !self.hasPrefix("[") ? "[\(self)]" : self }
}
