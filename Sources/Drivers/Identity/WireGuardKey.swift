internal import Core
internal import Crypto
internal import FoundationEssentials

/// A node's WireGuard key pair: Curve25519, in Base64 as wg(8) has it.
package struct WireGuardKey: Sendable {
    package let privateKey: String
    package let publicKey: String

    /// Reads the private key from a file, and makes one there if there is none.
    package init(path: String) throws {
        if try KeyFile.read(path) == nil {
            let fresh = Array(Curve25519.KeyAgreement.PrivateKey().rawRepresentation)
            try KeyFile.write(Base64.encode(fresh) + "\n", to: path, mode: 0o600)
        }
        self.privateKey = try KeyFile.read(path)?.filter { !$0.isWhitespace } ?? ""
        guard let bytes = Base64.decode(self.privateKey).bytes,
            let key = try? Curve25519.KeyAgreement.PrivateKey(rawRepresentation: bytes)
        else { throw IdentityError(.invalidKey, "read \(path): not a WireGuard key; delete it for a new one") }
        self.publicKey = Base64.encode(Array(key.publicKey.rawRepresentation))
    }
}
