internal import SwiftASN1

/// An algorithm with its parameters (RFC 5280 §4.1.1.2).
struct AlgorithmIdentifier {
    let id: ASN1ObjectIdentifier
    let parameters: ASN1Node?

    /// True if the parameters are an explicit NULL.
    var hasNullParameters: Bool { self.parameters?.encodedBytes == [5, 0] }

    /// Takes the next field.
    init(from outer: inout DERFields) throws(CertificateError) {
        var fields = try outer.enter(named: "algorithm identifier")
        self.id = try fields.objectID()
        self.parameters = fields.isEmpty ? nil : try fields.next()
    }
}
