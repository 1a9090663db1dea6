internal import Crypto
internal import SwiftASN1

/// A certificate (RFC 5280 §4.1), which is read as Go's `crypto/x509` reads it. Only a `CertificateVerifier` can say
/// whether it is to be believed.
package final class X509Certificate: Sendable {
    private typealias Tag = DERFields.Tag

    /// A purpose that the extended key usage may allow (RFC 5280 §4.2.1.12).
    package enum Purpose: UInt, Sendable {
        case server = 1
        case client = 2
    }

    private static let anyPurpose: ASN1ObjectIdentifier = "2.5.29.37.0"

    package let der: [UInt8]
    /// The SHA-256 digest of `der`, in hexadecimal.
    package let fingerprint: String
    package let subject: X509Name
    package let issuer: X509Name
    package let publicKey: X509PublicKey
    /// The first and the last second of validity, since the epoch. They may be in the wrong order.
    let validity: (first: Int64, last: Int64)
    /// 1, 2 or 3. Only version 3 has extensions.
    let version: Int
    let extensions: X509Extensions
    let signature: X509Signature

    /// Reads the DER encoding, as TLS hands it over.
    package init(der: [UInt8]) throws(CertificateError) {
        var whole = try DERFields(der[...], named: "certificate")
        var outer = try whole.enter()
        let signed = try outer.next(Tag.sequence)
        var fields = DERFields(of: signed, named: "tbs certificate")
        self.version = try Self.version(from: &fields)
        _ = try fields.magnitude()
        var rest = outer
        guard try fields.next(Tag.sequence).encodedBytes == rest.next(Tag.sequence).encodedBytes else {
            throw CertificateError(.malformed, "inner and outer signature algorithm identifiers don't match")
        }
        self.signature = try X509Signature(of: signed, from: &outer)
        self.issuer = try X509Name(fields.next(Tag.sequence), named: "issuer")
        var times = try fields.enter(named: "validity")
        self.validity = (try Self.seconds(from: &times), try Self.seconds(from: &times))
        self.subject = try X509Name(fields.next(Tag.sequence), named: "subject")
        self.publicKey = try X509PublicKey(fields.next(Tag.sequence))
        self.extensions = try X509Extensions(self.version == 3 ? Self.extensions(from: &fields) : [])
        self.der = der
        self.fingerprint = Hexadecimal.encode(SHA256.hash(data: der))
    }

    /// Reads the first certificate of a PEM text, which in a chain is the leaf.
    package convenience init(pem: String) throws(CertificateError) {
        guard let block = PEMBlock.all(in: pem).first(where: \.isCertificate) else {
            throw CertificateError(.malformed, "no CERTIFICATE block in the PEM text")
        }
        try self.init(der: block.bytes)
    }

    /// The subject's common name: a user's name. It is empty if the subject has none.
    package var commonName: String { self.subject.commonName }
    /// The subject's organizations in their order: a user's groups.
    package var organizations: [String] { self.subject.organizations }
    package var dnsNames: [String] { self.extensions.names.dnsNames }
    package var ipAddresses: [String] { self.extensions.names.ipAddresses.map(\.description) }
    /// The alternative names that are marked as email addresses, but do not have that form.
    package var malformedEmailAddresses: [String] {
        self.extensions.names.emailAddresses.filter { EmailAddress($0) == nil }
    }
    /// True if the basic constraints make it a CA.
    package var isAuthority: Bool { self.extensions.isAuthority == true }
    /// The first moment of validity, clamped to the range of `Instant`.
    package var notBefore: Instant { Instant(nanosecondsSinceEpoch: 0) + .seconds(self.validity.first) }
    /// The last moment of validity, clamped likewise: certificates that never expire have the year 9999.
    package var notAfter: Instant { Instant(nanosecondsSinceEpoch: 0) + .seconds(self.validity.last) }

    /// True if `now` lies within the validity period.
    package func isValid(at now: Instant) -> Bool { self.notBefore <= now && now <= self.notAfter }

    /// True unless the extended key usage names only other purposes.
    package func allows(_ purpose: Purpose) -> Bool {
        let named = self.extensions.purposes
        let wanted = [1, 3, 6, 1, 5, 5, 7, 3, purpose.rawValue]
        return named.isEmpty || named.contains { $0 == Self.anyPurpose || $0.oidComponents == wanted }
    }

    /// True if a certificate's key has made this one's signature. That alone is no reason to trust it.
    package func isSigned(by other: X509Certificate) -> Bool { (try? self.signature.check(by: other.publicKey)) != nil }

    private static func version(from outer: inout DERFields) throws(CertificateError) -> Int {
        guard outer.has(Tag.constructed(0)) else { return 1 }
        var fields = try outer.enter(Tag.constructed(0), named: "version")
        let number = try fields.integer()
        guard (0...2).contains(number) else { throw fields.failure }
        return number + 1
    }

    private static func extensions(from outer: inout DERFields) throws(CertificateError) -> [X509Extensions.Entry] {
        // These are the unique identifiers of the issuer and the subject.
        for number: UInt8 in [1, 2] { _ = outer.optional(Tag.primitive(number)) }
        guard outer.has(Tag.constructed(3)) else { return [] }
        var fields = try outer.enter(Tag.constructed(3), named: "extensions")
        return try X509Extensions.Entry.all(from: &fields)
    }

    /// Takes a time. Beyond RFC 5280 §4.1.2.5, Go allows an offset from UTC, and a UTCTime without seconds.
    private static func seconds(from fields: inout DERFields) throws(CertificateError) -> Int64 {
        let node = try fields.next()
        var digits = Array(node.bytes.prefix(while: \.isDigit))
        let zone = String(decoding: node.bytes.dropFirst(digits.count), as: UTF8.self)
        if node.identifier == .utcTime, let decade = digits.first {
            digits = (decade < UInt8(ascii: "5") ? "20" : "19").utf8 + digits + (digits.count == 10 ? "00" : "").utf8
        }
        let isOffset = zone.utf8.count == 5 && !zone.hasSuffix("0000")
        guard [.utcTime, .generalizedTime].contains(node.identifier), digits.count == 14, zone == "Z" || isOffset
        else { throw fields.failure }
        for (index, mark) in [(12, ":"), (10, ":"), (8, "T"), (6, "-"), (4, "-")] {
            digits.insert(contentsOf: mark.utf8, at: index)
        }
        let text = String(decoding: digits, as: UTF8.self) + (isOffset ? "\(zone.prefix(3)):\(zone.suffix(2))" : zone)
        guard let time = TimeText.decode(text) else { throw fields.failure }
        return time.seconds
    }
}
