internal import Crypto
internal import SwiftASN1

/// The key of a certificate or a request (RFC 5280 §4.1.2.7).
package struct X509PublicKey: Sendable {
    enum Kind: Sendable {
        /// Go does not verify with an exponent above 31 bits, so that such a key is `other`.
        case rsa(bits: Int)
        case p256(P256.Signing.PublicKey)
        case p384(P384.Signing.PublicKey)
        case p521(P521.Signing.PublicKey)
        case ed25519(Curve25519.Signing.PublicKey)
        /// A key with which nothing can be verified.
        case other
    }

    private static let ed25519: ASN1ObjectIdentifier = [1, 3, 101, 112]
    private static let p224: ASN1ObjectIdentifier = [1, 3, 132, 0, 33]

    /// The SubjectPublicKeyInfo.
    package let der: ArraySlice<UInt8>
    let kind: Kind

    /// True for an RSA or Ed25519 key, and for one on P-256, P-384 or P-521.
    package var canVerify: Bool { if case .other = self.kind { false } else { true } }
    /// The size of the modulus; nil unless it is an RSA key.
    package var rsaBits: Int? { if case .rsa(let bits) = self.kind { bits } else { nil } }

    init(_ node: ASN1Node) throws(CertificateError) {
        var fields = DERFields(of: node, named: "public key")
        let algorithm = try AlgorithmIdentifier(from: &fields)
        let bytes = try fields.bitsAsBytes()
        let kind: Kind? =
            switch algorithm.id {
            case .AlgorithmIdentifier.rsaEncryption: algorithm.hasNullParameters ? try Self.rsa(bytes) : nil
            case .AlgorithmIdentifier.idEcPublicKey: try? Self.ecdsa(bytes, curve: algorithm.parameters)
            case Self.ed25519: algorithm.parameters == nil ? try? .ed25519(.init(rawRepresentation: bytes)) : nil
            default: .other
            }
        guard let kind else { throw fields.failure }
        self.der = node.encodedBytes
        self.kind = kind
    }

    /// Reads an RSAPublicKey (RFC 8017 §A.1.1).
    private static func rsa(_ bytes: ArraySlice<UInt8>) throws(CertificateError) -> Kind? {
        var outer = try DERFields(bytes, named: "RSA public key")
        var fields = try outer.enter()
        let modulus = try fields.magnitude()
        let exponent = try fields.integer()
        guard let first = modulus.first, exponent > 0 else { return nil }
        return exponent > Int32.max ? .other : .rsa(bits: modulus.count * 8 - first.leadingZeroBitCount)
    }

    /// Reads an uncompressed point on a named curve (RFC 5480 §2).
    private static func ecdsa(_ point: ArraySlice<UInt8>, curve: ASN1Node?) throws -> Kind? {
        guard let curve, point.first == 4 else { return nil }
        return switch try ASN1ObjectIdentifier(derEncoded: curve) {
        case .NamedCurves.secp256r1: .p256(try .init(x963Representation: point))
        case .NamedCurves.secp384r1: .p384(try .init(x963Representation: point))
        case .NamedCurves.secp521r1: .p521(try .init(x963Representation: point))
        case Self.p224: .other
        default: nil
        }
    }
}
