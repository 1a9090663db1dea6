/// A query or a response (RFC 1035 §4, with the extensions of RFC 6891).
///
/// ```
///  0                             15
/// |              ID               |
/// |QR| opcode |AA|TC|RD|RA| z|AD|CD| rcode |
/// | questions | answers | authorities | additional |   counts, 16 bits each, then the sections
/// ```
package struct DNSMessage: Hashable, Sendable {
    /// The longest message, over TCP.
    package static let sizeBytesMax = 65_535
    /// The maximum size of a UDP message for a peer that does not advertise a larger one (RFC 1035 §2.3.4).
    package static let plainUDPSizeBytesMax = 512

    /// A peer's EDNS parameters, from the OPT record (RFC 6891 §6.1).
    package struct Extensions: Hashable, Sendable {
        /// The longest UDP message that the sender takes.
        package var udpSizeBytesMax: UInt16
        /// The version of the extensions: 0.
        package var version: UInt8
        /// True if DNSSEC records are wanted (the DO bit).
        package var wantsSignatures: Bool

        /// Creates the EDNS parameters of a sender.
        package init(udpSizeBytesMax: UInt16, version: UInt8 = 0, wantsSignatures: Bool = false) {
            self.udpSizeBytesMax = udpSizeBytesMax
            self.version = version
            self.wantsSignatures = wantsSignatures
        }
    }

    /// Pairs a response with its query.
    package var id: UInt16
    /// True if this is a response (the QR bit).
    package var isResponse = false
    /// The kind of query: 0 for the ordinary one.
    package var opcode: UInt8 = 0
    /// True if the answer is authoritative (the AA bit).
    package var isAuthoritative = false
    /// True if the message was truncated for lack of room (the TC bit).
    package var isTruncated = false
    /// True if recursion is desired (the RD bit).
    package var recursionDesired = false
    /// True if the server offers recursion (the RA bit).
    package var recursionAvailable = false
    /// The response code (RCODE).
    package var responseCode = DNSResponseCode.noError
    /// The question section.
    package var questions: [DNSQuestion] = []
    /// The answer section.
    package var answers: [DNSRecord] = []
    /// The authority section.
    package var authorities: [DNSRecord] = []
    /// The additional section; the OPT record is in `extensions` instead.
    package var additionals: [DNSRecord] = []
    /// The OPT record's content.
    package var extensions: Extensions?

    /// An empty query.
    package init(id: UInt16) {
        self.id = id
    }
}
