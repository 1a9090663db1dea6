package import Certificates
package import Credentials
internal import SwiftASN1
internal import X509

extension KeyPair {
    /// The leaf certificate; nil if it or the key is damaged, or if they do not belong together.
    package var certificate: X509Certificate? {
        guard let leaf = try? X509Certificate(pem: self.certificatePEM),
            let key = PEMBlock.all(in: self.privateKeyPEM).first(where: { $0.label.hasSuffix("PRIVATE KEY") })
        else { return nil }
        return (try? leaf.belongs(toKeyPEM: key.text)) == true ? leaf : nil
    }
}

extension X509Certificate {
    /// True if this certificate is for the private key in a PEM block. Throws if the key cannot be read.
    package func belongs(toKeyPEM pem: String) throws -> Bool {
        try Certificate.PrivateKey(pemEncoded: pem).publicKey == (try? .init(derEncoded: self.publicKey.der))
    }
}
