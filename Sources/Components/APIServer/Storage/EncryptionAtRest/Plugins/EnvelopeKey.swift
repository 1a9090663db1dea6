internal import Crypto

/// A data key in the clear.
///
/// With a seed, each value gets its own key (HKDF-SHA-256, expand only), from random info stored before the value:
///
///     seed   info (32) | nonce (12) | ciphertext | tag (16)
///     key    nonce (12) | ciphertext | tag (16)
///
/// In both forms the value's storage key is authenticated as additional data.
struct EnvelopeKey: Sendable {
    private static let infoBytes = 32
    private static let seedBytes = 32

    private let kind: KMSV2.EncryptedDEKSourceType
    private let key: SymmetricKey

    /// - Throws: an `EncryptionError` if the key that the plugin returned has an invalid length.
    init(_ kind: KMSV2.EncryptedDEKSourceType, _ bytes: [UInt8]) throws {
        switch kind {
        case .hkdfSha256XnonceAesGcmSeed:
            guard bytes.count >= Self.seedBytes else {
                throw EncryptionError("invalid seed length \(bytes.count) used for key generation")
            }
        default:
            guard [16, 24, 32].contains(bytes.count) else {
                throw EncryptionError("crypto/aes: invalid key size \(bytes.count)")
            }
        }
        self.kind = kind
        self.key = SymmetricKey(data: bytes)
    }

    /// Generates a new random seed.
    static func makeSeed() -> [UInt8] { SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) } }

    /// - Precondition: the key is a seed, because a plain key may be used only a limited number of times.
    func seal(_ plain: [UInt8], context: [UInt8]) throws -> [UInt8] {
        precondition(self.kind == .hkdfSha256XnonceAesGcmSeed, "values are sealed under seeds")
        let info = Self.makeSeed()
        let box = try AES.GCM.seal(plain, using: self.derived(info), authenticating: context)
        return info + Array(box.nonce) + Array(box.ciphertext) + Array(box.tag)
    }

    func open(_ sealed: [UInt8], context: [UInt8]) throws -> [UInt8] {
        guard self.kind == .hkdfSha256XnonceAesGcmSeed else {
            return try Self.open(sealed[...], key: self.key, context: context)
        }
        guard sealed.count >= Self.infoBytes else {
            throw EncryptionError("the stored data was shorter than the required size")
        }
        return try Self.open(
            sealed.dropFirst(Self.infoBytes),
            key: self.derived(sealed.prefix(Self.infoBytes)),
            context: context
        )
    }

    private func derived(_ info: some Sequence<UInt8>) -> SymmetricKey {
        HKDF<SHA256>.expand(pseudoRandomKey: self.key, info: Array(info), outputByteCount: Self.seedBytes)
    }

    private static func open(_ sealed: ArraySlice<UInt8>, key: SymmetricKey, context: [UInt8]) throws -> [UInt8] {
        Array(try AES.GCM.open(try .init(combined: sealed), using: key, authenticating: context))
    }
}
