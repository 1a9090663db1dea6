import Crypto
import SwiftASN1
import X509

/// Certificate signing requests of new keys.
enum SigningRequestPEM {
    static func make(commonName: String) throws -> String {
        try Self.request(commonName, Certificate.PrivateKey(P256.Signing.PrivateKey())).serializeAsPEM().pemString
    }

    /// What was asked for with another key than the one that has signed.
    static func forged(commonName: String) throws -> String {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let honest = try Self.request(commonName, key)
        let other = try Self.request(commonName, Certificate.PrivateKey(P256.Signing.PrivateKey()))
        return try CertificateSigningRequest(
            version: .v1,
            subject: honest.subject,
            publicKey: honest.publicKey,
            attributes: honest.attributes,
            signatureAlgorithm: .ecdsaWithSHA256,
            signature: other.signature
        ).serializeAsPEM().pemString
    }

    private static func request(
        _ commonName: String,
        _ key: Certificate.PrivateKey
    ) throws -> CertificateSigningRequest {
        try CertificateSigningRequest(
            version: .v1,
            subject: try DistinguishedName { CommonName(commonName) },
            privateKey: key,
            attributes: .init(),
            signatureAlgorithm: .ecdsaWithSHA256
        )
    }
}
