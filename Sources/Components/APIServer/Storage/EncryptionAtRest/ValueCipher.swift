internal import Crypto
internal import CryptoExtras
internal import FoundationEssentials

/// An encryption provider with a local key. It uses kube-apiserver's formats, so that each can read the other's values.
///
/// An encrypted value begins with `k8s:enc:<provider>:v1:<key name>:`.
///
///     aesgcm   prefix | nonce (12) | ciphertext | tag (16)     the store's key is authenticated with it
///     aescbc   prefix | IV (16) | ciphertext, padded as in PKCS #7
///     identity the value itself
struct ValueCipher: ValueSealer {
    enum Algorithm: String, Sendable {
        case identity
        case aesgcm
        case aescbc
    }

    let algorithm: Algorithm
    /// The prefix of this cipher's values, including the key name; empty for `identity`.
    let prefix: [UInt8]
    private let key: SymmetricKey

    /// Leaves values as they are.
    static let identity = ValueCipher(.identity, keyName: "", secret: [])

    init(_ algorithm: Algorithm, keyName: String, secret: [UInt8]) {
        self.algorithm = algorithm
        self.prefix = algorithm == .identity ? [] : Array("\(Self.mark)\(algorithm.rawValue):v1:\(keyName):".utf8)
        self.key = SymmetricKey(data: secret)
    }

    /// The prefix of every encrypted value.
    static let mark = "k8s:enc:"
    private static let markBytes = Array(Self.mark.utf8)

    func isCurrent(_ value: [UInt8]) -> Bool { self.matches(value) }

    func matches(_ value: [UInt8]) -> Bool {
        self.algorithm == .identity ? !value.starts(with: Self.markBytes) : value.starts(with: self.prefix)
    }

    /// Only `aesgcm` binds the value to its context.
    func seal(_ plain: [UInt8], context: [UInt8]) throws -> [UInt8] {
        switch self.algorithm {
        case .identity:
            return plain
        case .aesgcm:
            let box = try AES.GCM.seal(plain, using: self.key, authenticating: context)
            return self.prefix + Array(box.nonce) + Array(box.ciphertext) + Array(box.tag)
        case .aescbc:
            let vector = AES._CBC.IV()
            return self.prefix + Array(vector) + Array(try AES._CBC.encrypt(plain, using: self.key, iv: vector))
        }
    }

    func openAtOnce(_ value: [UInt8], context: [UInt8]) throws -> [UInt8]? {
        let sealed = value.dropFirst(self.prefix.count)
        switch self.algorithm {
        case .identity:
            return value
        case .aesgcm:
            do {
                return Array(try AES.GCM.open(try .init(combined: sealed), using: self.key, authenticating: context))
            } catch {
                throw EncryptionError("cipher: message authentication failed", isLasting: true)
            }
        case .aescbc:
            do {
                let vector = try AES._CBC.IV(ivBytes: Array(sealed.prefix(Self.blockBytes)))
                return Array(try AES._CBC.decrypt(sealed.dropFirst(Self.blockBytes), using: self.key, iv: vector))
            } catch {
                throw EncryptionError("invalid padding on input", isLasting: true)
            }
        }
    }

    private static let blockBytes = 16
}
