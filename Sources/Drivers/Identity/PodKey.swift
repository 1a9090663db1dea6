internal import Crypto
internal import CryptoExtras
internal import SwiftASN1
internal import X509

/// A new private key for a pod's certificate (KEP-4317), with the proof that its holder has it.
package struct PodKey: Sendable {
    /// The values of a projection's `keyType`.
    package enum Kind: String, CaseIterable, Sendable {
        case rsa3072 = "RSA3072"
        case rsa4096 = "RSA4096"
        case p256 = "ECDSAP256"
        case p384 = "ECDSAP384"
        case p521 = "ECDSAP521"
        case ed25519 = "ED25519"
    }

    /// The private key as PEM text, in the form of PKCS #8.
    package let pem: String
    /// A request (PKCS #10) in DER that names nobody, and is signed with the key.
    package let request: [UInt8]

    /// Generates a key. For RSA that can take seconds, so call it as blocking work.
    package init(_ kind: Kind) throws(IdentityError) {
        do {
            let (key, pem) = try Self.generate(kind)
            var serializer = DER.Serializer()
            try serializer.serialize(
                CertificateSigningRequest(version: .v1, subject: .init(), privateKey: key, attributes: .init())
            )
            self.pem = pem
            self.request = serializer.serializedBytes
        } catch {
            throw IdentityError(.invalidKey, "generate a private key of the type \(kind.rawValue)", cause: error)
        }
    }

    private static func generate(_ kind: Kind) throws -> (key: Certificate.PrivateKey, pem: String) {
        let key: Certificate.PrivateKey
        switch kind {
        case .rsa3072, .rsa4096:
            // `serializeAsPEM` would write this key in the form of PKCS #1.
            let rsa = try _RSA.Signing.PrivateKey(keySize: kind == .rsa3072 ? .bits3072 : .bits4096)
            return (Certificate.PrivateKey(rsa), rsa.pkcs8PEMRepresentation)
        case .p256: key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        case .p384: key = Certificate.PrivateKey(P384.Signing.PrivateKey())
        case .p521: key = Certificate.PrivateKey(P521.Signing.PrivateKey())
        case .ed25519: key = Certificate.PrivateKey(Curve25519.Signing.PrivateKey())
        }
        return (key, try key.serializeAsPEM().pemString + "\n")
    }
}
