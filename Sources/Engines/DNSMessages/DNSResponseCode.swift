/// A DNS response code (RCODE, RFC 1035 §4.1.1).
package struct DNSResponseCode: RawRepresentable, Hashable, Sendable {
    package var rawValue: UInt8

    package init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// The query succeeded. The answer is empty if the name exists but has no records of the type.
    package static let noError = DNSResponseCode(rawValue: 0)
    /// The query could not be read.
    package static let formatError = DNSResponseCode(rawValue: 1)
    /// The server failed to resolve the query (SERVFAIL).
    package static let serverFailure = DNSResponseCode(rawValue: 2)
    /// The name does not exist (NXDOMAIN).
    package static let nameError = DNSResponseCode(rawValue: 3)
    /// The server does not know this kind of query.
    package static let notImplemented = DNSResponseCode(rawValue: 4)
    /// The server refuses to answer.
    package static let refused = DNSResponseCode(rawValue: 5)
    /// The server does not know this version of EDNS; the OPT record holds the upper bits (RFC 6891 §6.1.3).
    package static let badVersion = DNSResponseCode(rawValue: 16)
}
