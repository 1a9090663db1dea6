package import Identity
package import Transport

extension RenewableCertificate {
    /// - Parameter pair: nil while there is none yet.
    package convenience init(_ pair: KeyPair?) {
        self.init(chainPEM: pair?.certificatePEM ?? "", privateKeyPEM: pair?.privateKeyPEM ?? "")
    }

    /// The certificate that is shown now.
    package var pair: KeyPair {
        let (chain, key) = self.current
        return KeyPair(certificatePEM: chain, privateKeyPEM: key)
    }

    /// Shows another certificate from now on; the same again changes nothing.
    package func renew(_ pair: KeyPair) throws {
        try self.renew(chainPEM: pair.certificatePEM, privateKeyPEM: pair.privateKeyPEM)
    }
}
