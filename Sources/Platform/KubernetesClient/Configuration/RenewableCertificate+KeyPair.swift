package import Credentials
package import Transport

extension RenewableCertificate {
    /// - Parameter pair: nil while there is none yet.
    package convenience init(_ pair: KeyPair?) {
        self.init(chainPEM: pair?.certificatePEM ?? "", privateKeyPEM: pair?.privateKeyPEM ?? "")
    }

    /// The current certificate and key.
    package var pair: KeyPair {
        let (chain, key) = self.current
        return KeyPair(certificatePEM: chain, privateKeyPEM: key)
    }

    /// Replaces the certificate. Does nothing if it is unchanged.
    package func renew(_ pair: KeyPair) throws {
        try self.renew(chainPEM: pair.certificatePEM, privateKeyPEM: pair.privateKeyPEM)
    }
}

extension KeyPair {
    /// True if TLS accepts the pair. It checks parts of a key that a CA does not, such as its copy of the public key.
    package var isUsableForTLS: Bool { (try? RenewableCertificate(nil).renew(self)) != nil }
}
