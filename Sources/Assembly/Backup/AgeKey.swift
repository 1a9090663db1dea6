internal import Core
internal import Crypto
internal import CryptoExtras
internal import FoundationEssentials
internal import Reporting

/// A key to an `AgeFile`. The file's own random key is wrapped for each of these, in one stanza of its header:
///
///     -> scrypt SALT WORK-FACTOR          for a passphrase
///     -> X25519 EPHEMERAL-PUBLIC-KEY      for a recipient, whose identity unwraps it
enum AgeKey: Sendable {
    /// - Parameter workFactor: that of new files. The default (32 MiB) is lower than age's, because the passphrase is a
    ///   random key.
    case passphrase(String, workFactor: Int = 15)
    /// An X25519 public key, which only encrypts.
    case recipient([UInt8])
    /// An X25519 private key.
    case identity([UInt8])

    /// One wrapping of a file's key.
    struct Stanza {
        var arguments: [String]
        var body: [UInt8]

        var isOfPassphrase: Bool { self.arguments.first == "scrypt" }
    }

    private static let keyBytes = 32
    private static let saltBytes = 16
    /// The highest work factor that a file may ask for (1 GiB).
    private static let workFactorMax = 20
    /// The nonce that encrypts the file key. It can be constant because each wrapping key is used only once.
    private static let zeros = [UInt8](repeating: 0, count: 12)

    /// Reads a recipient or an identity, as `age-keygen` prints them; nil for any other text.
    init?(_ text: String) {
        if let bytes = Bech32.decode(text, prefix: "age"), bytes.count == Self.keyBytes {
            self = .recipient(bytes)
        } else if let bytes = Bech32.decode(text.lowercased(), prefix: "age-secret-key-"), bytes.count == Self.keyBytes
        {
            self = .identity(bytes)
        } else {
            return nil
        }
    }

    /// The recipient's text, `age1…`; nil for a passphrase.
    var recipientText: String? { (try? self.publicKey).map { Bech32.encode($0, prefix: "age") } }

    private var publicKey: [UInt8]? {
        get throws {
            switch self {
            case .passphrase: nil
            case .recipient(let bytes): bytes
            case .identity(let bytes):
                [UInt8](try Curve25519.KeyAgreement.PrivateKey(rawRepresentation: bytes).publicKey.rawRepresentation)
            }
        }
    }

    func wrap(_ fileKey: SymmetricKey) throws -> Stanza {
        let arguments: [String]
        let key: SymmetricKey
        if case .passphrase(let text, let workFactor) = self {
            let salt = AgeFile.random()
            arguments = ["scrypt", Base64.encodeUnpadded(salt), "\(workFactor)"]
            key = try Self.wrappingKey(text, salt: salt, workFactor: workFactor)
        } else {
            let recipient = try self.publicKey ?? []
            let ephemeral = Curve25519.KeyAgreement.PrivateKey()
            let share = [UInt8](ephemeral.publicKey.rawRepresentation)
            arguments = ["X25519", Base64.encodeUnpadded(share)]
            key = try Self.wrappingKey(ephemeral, peer: recipient, salt: share + recipient)
        }
        let body = try fileKey.withUnsafeBytes { try AgeFile.seal(Array($0), using: key, nonce: Self.zeros) }
        return Stanza(arguments: arguments, body: body)
    }

    /// Returns the file's key; nil if the stanza is for another key.
    func unwrap(_ stanza: Stanza) throws -> SymmetricKey? {
        let words = stanza.arguments
        let key: SymmetricKey
        switch self {
        case .passphrase(let text, _) where stanza.isOfPassphrase:
            guard words.count == 3, let salt = Base64.decodeUnpadded(words[1]), salt.count == Self.saltBytes,
                let workFactor = Int(words[2]), (1...Self.workFactorMax).contains(workFactor)
            else { throw AgeFile.malformedHeader }
            key = try Self.wrappingKey(text, salt: salt, workFactor: workFactor)
        case .identity(let bytes) where words.first == "X25519":
            guard words.count == 2, let share = Base64.decodeUnpadded(words[1]), share.count == Self.keyBytes else {
                throw AgeFile.malformedHeader
            }
            let identity = try Curve25519.KeyAgreement.PrivateKey(rawRepresentation: bytes)
            key = try Self.wrappingKey(identity, peer: share, salt: share + (self.publicKey ?? []))
        default: return nil
        }
        return AgeFile.open(stanza.body, using: key, nonce: Self.zeros).map(SymmetricKey.init(data:))
    }

    private static func wrappingKey(_ passphrase: String, salt: [UInt8], workFactor: Int) throws -> SymmetricKey {
        try KDF.Scrypt.deriveKey(
            from: Array(passphrase.utf8),
            salt: Array("\(AgeFile.version)/scrypt".utf8) + salt,
            outputByteCount: Self.keyBytes,
            rounds: 1 << workFactor,
            blockSize: 8,
            parallelism: 1
        )
    }

    private static func wrappingKey(_ own: Curve25519.KeyAgreement.PrivateKey, peer: [UInt8], salt: [UInt8]) throws
        -> SymmetricKey
    {
        // With a point of low order the secret is zero, so that anybody could unwrap the key.
        guard let secret = try? own.sharedSecretFromKeyAgreement(with: .init(rawRepresentation: peer)),
            secret.withUnsafeBytes({ bytes in bytes.contains { $0 != 0 } })
        else { throw BootstrapError(.file, "\(Bech32.encode(peer, prefix: "age")) is no usable X25519 key") }
        let info = Array("\(AgeFile.version)/X25519".utf8)
        return secret.hkdfDerivedSymmetricKey(
            using: SHA256.self,
            salt: salt,
            sharedInfo: info,
            outputByteCount: Self.keyBytes
        )
    }
}
