internal import Core
internal import Crypto
internal import SwiftASN1

/// A certificate with the hash of its public key (RFC 7469 §2.4). The hash survives renewals with the same key.
package struct PublicKeyPin: Hashable, Sendable {
    /// The hash in the format of `--discovery-token-ca-cert-hash`: `sha256:` and 64 hexadecimal digits.
    package let hash: String
    package let certificatePEM: String

    /// The pins of all certificates of a PEM bundle; throws when one cannot be read.
    package static func all(in bundle: String) throws(IdentityError) -> [PublicKeyPin] {
        do {
            return try PEMDocument.parseMultiple(pemString: bundle).map { document in
                let key = try X509Certificate(der: document.derBytes).publicKey.der
                let hash = Hexadecimal.encode(SHA256.hash(data: key))
                return PublicKeyPin(hash: "sha256:\(hash)", certificatePEM: document.pemString + "\n")
            }
        } catch {
            throw IdentityError(.invalidCertificate, "read a CA bundle", cause: error)
        }
    }
}

extension PublicKeyPin {
    /// True if this certificate's key has signed the first certificate of a PEM text.
    package func hasSigned(_ certificatePEM: String) -> Bool {
        guard let own = try? X509Certificate(pem: self.certificatePEM) else { return false }
        return (try? X509Certificate(pem: certificatePEM))?.isSigned(by: own) == true
    }
}
