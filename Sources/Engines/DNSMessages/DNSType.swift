/// The type of a record or question (RFC 1035 §3.2.2 and later).
package struct DNSType: RawRepresentable, Hashable, Sendable {
    package var rawValue: UInt16

    package init(rawValue: UInt16) {
        self.rawValue = rawValue
    }

    /// An IPv4 address.
    package static let a = DNSType(rawValue: 1)
    /// A name server.
    package static let ns = DNSType(rawValue: 2)
    /// An alias that points to a canonical name.
    package static let cname = DNSType(rawValue: 5)
    /// The start-of-authority record of a zone.
    package static let soa = DNSType(rawValue: 6)
    /// The name that belongs to an address, for reverse lookups.
    package static let ptr = DNSType(rawValue: 12)
    /// A mail exchange.
    package static let mx = DNSType(rawValue: 15)
    /// Text.
    package static let txt = DNSType(rawValue: 16)
    /// An IPv6 address (RFC 3596).
    package static let aaaa = DNSType(rawValue: 28)
    /// Host and port of a service (RFC 2782).
    package static let srv = DNSType(rawValue: 33)
    /// The EDNS pseudo-record, which extends the message itself (RFC 6891).
    package static let opt = DNSType(rawValue: 41)
    /// An incremental zone transfer (RFC 1995); only in questions.
    package static let ixfr = DNSType(rawValue: 251)
    /// A zone transfer; only in questions.
    package static let axfr = DNSType(rawValue: 252)
    /// Records of all types; only in questions.
    package static let any = DNSType(rawValue: 255)
}
