internal import JWTKit
internal import SwiftASN1

/// A private key that signs tokens of service accounts: RSA (PKCS #1 or PKCS #8), or ECDSA (SEC 1 or PKCS #8).
struct AccountPrivateKey: Sendable {
    private enum Material: Sendable {
        case rsa(RSA.PrivateKey)
        case p256(ES256PrivateKey)
        case p384(ES384PrivateKey)
        case p521(ES512PrivateKey)
    }

    private let material: Material
    let publicKey: AccountPublicKey
    /// The key as PEM text: PKCS #8 for ECDSA, PKCS #1 for RSA.
    let pem: String

    /// Makes a new key on P-256.
    init() throws {
        try self.init(.p256(ES256PrivateKey()))
    }

    /// Reads the first private key in PEM text. Other blocks are skipped: openssl puts the curve's parameters first.
    init(pem text: String) throws(IdentityError) {
        let operation = "read the service account key"
        do {
            for document in try PEMDocument.parseMultiple(pemString: text) {
                if let key = try AccountPrivateKey(document) {
                    self = key
                    return
                }
            }
        } catch {
            throw IdentityError(.invalidKey, operation, cause: error)
        }
        throw IdentityError(.invalidKey, "\(operation): there is no private key in the file")
    }

    /// Returns nil if the document is not a private key.
    init?(_ document: PEMDocument) throws {
        let pem = document.pemString
        switch document.discriminator {
        case "RSA PRIVATE KEY": try self.init(.rsa(RSA.PrivateKey(pem: pem)))
        case "EC PRIVATE KEY", "PRIVATE KEY":
            if let key = try? ES256PrivateKey(pem: pem) {
                try self.init(.p256(key))
            } else if let key = try? ES384PrivateKey(pem: pem) {
                try self.init(.p384(key))
            } else if let key = try? ES512PrivateKey(pem: pem) {
                try self.init(.p521(key))
            } else {
                try self.init(.rsa(RSA.PrivateKey(pem: pem)))
            }
        default: return nil
        }
    }

    private init(_ material: Material) throws {
        self.material = material
        switch material {
        case .rsa(let key):
            self.publicKey = try AccountPublicKey(.rsa(key.publicKey))
            self.pem = key.pemRepresentation + "\n"
        case .p256(let key):
            self.publicKey = try AccountPublicKey(.p256(key.publicKey))
            self.pem = key.pemRepresentation + "\n"
        case .p384(let key):
            self.publicKey = try AccountPublicKey(.p384(key.publicKey))
            self.pem = key.pemRepresentation + "\n"
        case .p521(let key):
            self.publicKey = try AccountPublicKey(.p521(key.publicKey))
            self.pem = key.pemRepresentation + "\n"
        }
    }

    /// Adds the key to a collection for signing.
    func add(to keys: JWTKeyCollection) async {
        let kid = JWKIdentifier(string: self.publicKey.keyID)
        switch self.material {
        case .rsa(let key): await keys.add(rsa: key, digestAlgorithm: .sha256, kid: kid)
        case .p256(let key): await keys.add(ecdsa: key, kid: kid)
        case .p384(let key): await keys.add(ecdsa: key, kid: kid)
        case .p521(let key): await keys.add(ecdsa: key, kid: kid)
        }
    }
}
