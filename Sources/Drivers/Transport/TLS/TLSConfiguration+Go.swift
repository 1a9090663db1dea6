internal import Certificates
internal import NIOSSL

extension TLSConfiguration {
    /// Accepts the keys that Go's `crypto/tls` accepts. BoringSSL leaves out Ed25519 and P-521 by default.
    mutating func allowKeysOfGo() {
        self.verifySignatureAlgorithms = [
            .ecdsaSecp256R1Sha256, .rsaPssRsaeSha256, .ed25519, .rsaPssRsaeSha384, .rsaPssRsaeSha512, .rsaPkcs1Sha256,
            .rsaPkcs1Sha384, .rsaPkcs1Sha512, .ecdsaSecp384R1Sha384, .ecdsaSecp521R1Sha512,
        ]
        // In TLS 1.2, this list also limits the curve of a certificate's key.
        self.curves = [.x25519_MLKEM768, .x25519, .secp256r1, .secp384r1, .secp521r1]
    }
}

extension CertificatePool {
    /// Reads a CA bundle. Throws `TransportError.badCredentials` if it has no certificate.
    init(bundle pem: String) throws {
        do {
            try self.init(pem: pem)
        } catch {
            throw TransportError(.badCredentials, "load a CA bundle", cause: error)
        }
    }
}
