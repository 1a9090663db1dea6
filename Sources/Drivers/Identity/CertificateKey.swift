internal import Core
internal import Crypto
internal import FoundationEssentials

/// The AES-256 key that encrypts a control plane's shared certificates and keys for transfer (`--certificate-key`).
///
/// A sealed value consists of the AES-GCM nonce, ciphertext and tag, as in kubeadm's Secret `kubeadm-certs`.
package struct CertificateKey: Sendable {
    private let bytes: [UInt8]

    /// A new key from the system's random number generator.
    package init() { self.bytes = SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) } }

    /// Nil unless the text is 64 hexadecimal digits.
    package init?(_ text: String) {
        let digits = text.compactMap(\.hexDigitValue).map(UInt8.init)
        guard text.utf8.count == 64, digits.count == 64 else { return nil }
        self.bytes = stride(from: 0, to: 64, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
    }

    /// Derives the key from `secret` with HKDF, so that everyone who knows the secret gets the same key.
    package init(derivedFrom secret: String) {
        let material = SymmetricKey(data: Array(secret.utf8))
        let key = HKDF<SHA256>.deriveKey(inputKeyMaterial: material, info: Array("martlet".utf8), outputByteCount: 32)
        self.bytes = key.withUnsafeBytes { Array($0) }
    }

    /// The key in hexadecimal.
    package var text: String { Hexadecimal.encode(self.bytes) }

    /// Encrypts a text with a random nonce.
    package func seal(_ text: String) throws -> [UInt8] {
        let box = try AES.GCM.seal(Array(text.utf8), using: SymmetricKey(data: self.bytes))
        return Array(box.nonce) + box.ciphertext + box.tag
    }

    /// Decrypts a sealed value. Returns nil if it was sealed with another key or was altered.
    package func open(_ sealed: [UInt8]) -> String? {
        let plain = try? AES.GCM.open(AES.GCM.SealedBox(combined: sealed), using: SymmetricKey(data: self.bytes))
        return plain.flatMap { String(validating: $0, as: UTF8.self) }
    }
}
