internal import Crypto
internal import SwiftASN1

/// Writes private keys of ECDSA P-256 in their own form (SEC 1, RFC 5915), as kubeadm does: some clients, fabric8's for
/// Java among them, take what is in PKCS #8 for RSA.
enum PrivateKeyPEM {
    /// The DER prefix before the private key: a SEQUENCE of the version, 1, and a 32-byte OCTET STRING.
    private static let head: [UInt8] = [0x30, 0x77, 0x02, 0x01, 0x01, 0x04, 0x20]
    /// Between the secret and the public key: the curve's identifier, and a string of 65 bytes.
    private static let middle: [UInt8] = [
        0xa0, 0x0a, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07, 0xa1, 0x44, 0x03, 0x42, 0x00,
    ]

    static func text(_ key: P256.Signing.PrivateKey) -> String {
        let bytes = Self.head + key.rawRepresentation + Self.middle + key.publicKey.x963Representation
        return PEMDocument(type: "EC PRIVATE KEY", derBytes: bytes).pemString + "\n"
    }
}
