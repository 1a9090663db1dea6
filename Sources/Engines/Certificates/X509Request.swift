internal import SwiftASN1

/// A certificate signing request (PKCS #10, RFC 2986) whose signature proves that its maker has the key.
package struct X509Request: Sendable {
    private typealias Tag = DERFields.Tag

    private static let extensionRequest: ASN1ObjectIdentifier = "1.2.840.113549.1.9.14"

    package let subject: X509Name
    package let publicKey: X509PublicKey
    /// The names that are asked for.
    package private(set) var names = AlternativeNames()
    private let signature: X509Signature

    /// Reads the first block of a PEM text, and checks that the request is signed by its own key.
    package init(pem: String) throws(CertificateError) {
        guard let block = PEMBlock.all(in: pem).first, block.label == "CERTIFICATE REQUEST" else {
            throw CertificateError(.malformed, "the first PEM block is no CERTIFICATE REQUEST")
        }
        try self.init(der: block.bytes)
    }

    /// Reads the DER encoding, and checks that the request is signed by its own key.
    package init(der: [UInt8]) throws(CertificateError) {
        try self.init(unverified: der)
        try self.signature.check(by: self.publicKey, allowsSHA1: true)
    }

    /// Returns the key of a request in DER without checking the signature, which is costly for a very long key.
    package static func publicKey(of der: [UInt8]) throws(CertificateError) -> X509PublicKey {
        try X509Request(unverified: der).publicKey
    }

    private init(unverified der: [UInt8]) throws(CertificateError) {
        var whole = try DERFields(der[...], named: "certificate request")
        var outer = try whole.enter()
        let signed = try outer.next(Tag.sequence)
        var fields = DERFields(of: signed, named: "certificate request")
        _ = try fields.integer()
        self.subject = try X509Name(fields.next(Tag.sequence), named: "subject")
        self.publicKey = try X509PublicKey(fields.next(Tag.sequence))
        var extensions: [X509Extensions.Entry] = []
        for var attribute in try fields.list(Tag.constructed(0)) {
            guard try attribute.objectID() == Self.extensionRequest else { continue }
            var values = try attribute.enter(Tag.set)
            if !values.isEmpty { extensions += try X509Extensions.Entry.all(from: &values) }
        }
        let lists = extensions.filter { $0.id == X509Extensions.alternativeNamesID }
        guard lists.count <= 1 else { throw fields.failure }
        if let list = lists.first { self.names = try AlternativeNames(list.value) }
        self.signature = try X509Signature(of: signed, from: &outer)
    }
}
