internal import Core
internal import Crypto
internal import FoundationEssentials
internal import JWTKit
internal import SwiftASN1

/// RSA with PKCS #1 v1.5 signatures (RS256). The library calls them insecure, but Kubernetes tokens use them.
typealias RSA = JWTKit.Insecure.RSA

/// A public key that verifies service account tokens: RSA (RS256), or ECDSA on a NIST curve.
struct AccountPublicKey: Sendable {
    /// The key material, whose type determines the algorithm.
    enum Material: Sendable {
        case rsa(RSA.PublicKey)
        case p256(ES256PublicKey)
        case p384(ES384PublicKey)
        case p521(ES512PublicKey)
    }

    let material: Material
    /// The key ID in a token's header: the hash of the SubjectPublicKeyInfo, as Kubernetes computes it.
    let keyID: String
    let pem: String

    init(_ material: Material) throws {
        self.material = material
        self.pem =
            switch material {
            case .rsa(let key): key.pemRepresentation + "\n"
            case .p256(let key): key.pemRepresentation + "\n"
            case .p384(let key): key.pemRepresentation + "\n"
            case .p521(let key): key.pemRepresentation + "\n"
            }
        self.keyID = Base64.encodeURL(Array(SHA256.hash(data: try PEMDocument(pemString: self.pem).derBytes)))
    }

    /// Reads the public keys from a file of public keys, certificates and private keys. Other blocks are skipped.
    static func read(pem text: String) throws(IdentityError) -> [AccountPublicKey] {
        let operation = "read a service account public key"
        do {
            let keys = try PEMDocument.parseMultiple(pemString: text).compactMap { document in
                try Self.material(document).map { try AccountPublicKey($0) }
            }
            guard !keys.isEmpty else { throw IdentityError(.invalidKey, "\(operation): there is none in the file") }
            return keys
        } catch let error as IdentityError {
            throw error
        } catch {
            throw IdentityError(.invalidKey, operation, cause: error)
        }
    }

    private static func material(_ document: PEMDocument) throws -> Material? {
        let pem = document.pemString
        switch document.discriminator {
        case "PUBLIC KEY":
            if let key = try? ES256PublicKey(pem: pem) { return .p256(key) }
            if let key = try? ES384PublicKey(pem: pem) { return .p384(key) }
            if let key = try? ES512PublicKey(pem: pem) { return .p521(key) }
            return .rsa(try RSA.PublicKey(pem: pem))
        case "CERTIFICATE":
            if let key = try? ES256PublicKey(certificate: pem) { return .p256(key) }
            if let key = try? ES384PublicKey(certificate: pem) { return .p384(key) }
            if let key = try? ES512PublicKey(certificate: pem) { return .p521(key) }
            return .rsa(try RSA.PublicKey(certificatePEM: pem))
        default: return try AccountPrivateKey(document)?.publicKey.material
        }
    }

    /// The algorithm's name in tokens and discovery.
    var algorithm: String {
        switch self.material {
        case .rsa: "RS256"
        case .p256: "ES256"
        case .p384: "ES384"
        case .p521: "ES512"
        }
    }

    /// The key as a JSON web key (RFC 7517), members in the order of Kubernetes.
    func jsonWebKey() throws(IdentityError) -> String {
        let start = #"{"use":"sig","kty":"#
        let named = #""kid":"\#(self.keyID)""#
        func curve(_ name: String, _ parameters: ECDSAParameters?) throws(IdentityError) -> String {
            guard let parameters else { throw IdentityError(.invalidKey, "describe the key \(self.keyID)") }
            let x = Base64.urlSafe(parameters.x)
            let y = Base64.urlSafe(parameters.y)
            return start + #""EC",\#(named),"crv":"\#(name)","alg":"\#(self.algorithm)","x":"\#(x)","y":"\#(y)"}"#
        }
        switch self.material {
        case .rsa(let key):
            do {
                let numbers = try key.getKeyPrimitives()
                let n = Base64.encodeURL(Array(numbers.modulus))
                let e = Base64.encodeURL(Array(numbers.publicExponent))
                return start + #""RSA",\#(named),"alg":"RS256","n":"\#(n)","e":"\#(e)"}"#
            } catch {
                throw IdentityError(.invalidKey, "describe the key \(self.keyID)", cause: error)
            }
        case .p256(let key): return try curve("P-256", key.parameters)
        case .p384(let key): return try curve("P-384", key.parameters)
        case .p521(let key): return try curve("P-521", key.parameters)
        }
    }

    /// Adds the key to a collection for verifying.
    func add(to keys: JWTKeyCollection) async {
        let kid = JWKIdentifier(string: self.keyID)
        switch self.material {
        case .rsa(let key): await keys.add(rsa: key, digestAlgorithm: .sha256, kid: kid)
        case .p256(let key): await keys.add(ecdsa: key, kid: kid)
        case .p384(let key): await keys.add(ecdsa: key, kid: kid)
        case .p521(let key): await keys.add(ecdsa: key, kid: kid)
        }
    }
}
