internal import Core
internal import Crypto
internal import CryptoExtras
internal import FoundationEssentials
internal import Linux

/// The file format of age (https://age-encryption.org/v1) with a passphrase, so that `age --decrypt` opens a backup
/// without Martlet. Files of any size are streamed, and no byte is handed out before it is authenticated.
///
///     age-encryption.org/v1
///     -> scrypt SALT WORK-FACTOR
///     the file key, sealed under the passphrase
///     --- HMAC of the lines above
///     nonce (16) | chunks of 64 KiB, each with a ChaCha20-Poly1305 tag (16)
enum AgeFile {
    private static let version = "age-encryption.org/v1"
    private static let chunkBytes = 64 << 10
    private static let tagBytes = 16
    private static let saltBytes = 16
    /// The highest work factor that a file may ask for (1 GiB).
    private static let workFactorMax = 20

    /// True if the file at a path is of this format.
    static func isEncrypted(_ path: String) throws -> Bool {
        let start = Array(Self.version.utf8)
        return try Descriptor(path: path, .readOnly).read(upTo: start.count) == start
    }

    /// Encrypts a stream of bytes into a file. Its methods block.
    final class Writer {
        private let file: Descriptor
        private var payload: Payload
        private var pending: [UInt8] = []

        /// Writes the header.
        /// - Parameter workFactor: the scrypt work factor. The default (32 MiB) is lower than age's, because the
        ///   passphrase is a random key.
        init(_ file: Descriptor, passphrase: String, workFactor: Int = 15) throws {
            let fileKey = SymmetricKey(size: .bits128)
            let salt = AgeFile.random()
            let nonce = AgeFile.random()
            let key = try AgeFile.wrappingKey(passphrase, salt: salt, workFactor: workFactor)
            let sealed = try fileKey.withUnsafeBytes { try AgeFile.seal(Array($0), using: key, nonce: AgeFile.zeros) }
            let header = """
                \(AgeFile.version)
                -> scrypt \(Base64.encodeUnpadded(salt)) \(workFactor)
                \(Base64.encodeUnpadded(sealed))
                ---
                """
            let code = HMAC<SHA256>.authenticationCode(for: Array(header.utf8), using: AgeFile.headerKey(fileKey))
            try file.writeAll(Array("\(header) \(Base64.encodeUnpadded(Array(code)))\n".utf8) + nonce)
            self.file = file
            self.payload = Payload(fileKey: fileKey, nonce: nonce)
        }

        func write(_ bytes: UnsafeRawBufferPointer) throws {
            self.pending.append(contentsOf: bytes)
            // A full chunk waits until more follows, because the last one is sealed differently.
            while self.pending.count > AgeFile.chunkBytes {
                try self.writeChunk(Array(self.pending[..<AgeFile.chunkBytes]), isLast: false)
                self.pending.removeFirst(AgeFile.chunkBytes)
            }
        }

        /// Writes the last chunk, without which the file counts as truncated.
        func finish() throws { try self.writeChunk(self.pending, isLast: true) }

        private func writeChunk(_ chunk: [UInt8], isLast: Bool) throws {
            let nonce = self.payload.nextNonce(isLast: isLast)
            try self.file.writeAll(AgeFile.seal(chunk, using: self.payload.key, nonce: nonce))
        }
    }

    /// Decrypts a file. Its methods block.
    final class Reader {
        private let file: Descriptor
        private var payload: Payload
        private var plain: ArraySlice<UInt8> = []
        /// The next encrypted chunk; nil after the last one. Reading one chunk ahead reveals which chunk is the last.
        private var ahead: [UInt8]?

        /// Reads and authenticates the header.
        init(_ file: Descriptor, passphrase: String) throws {
            let lines = try (0..<4).map { _ in try Self.line(of: file) }
            let stanza = lines[1].split(separator: " ").map(String.init)
            guard lines[0] == AgeFile.version, stanza.count == 4, stanza.starts(with: ["->", "scrypt"]),
                let salt = Base64.decodeUnpadded(stanza[2]), salt.count == AgeFile.saltBytes,
                let workFactor = Int(stanza[3]), (1...AgeFile.workFactorMax).contains(workFactor),
                let sealed = Base64.decodeUnpadded(lines[2]), lines[3].hasPrefix("--- "),
                let code = Base64.decodeUnpadded(String(lines[3].dropFirst(4)))
            else { throw BootstrapError(.file, "its header is not that of an age file with a passphrase") }
            let key = try AgeFile.wrappingKey(passphrase, salt: salt, workFactor: workFactor)
            guard let fileKey = AgeFile.open(sealed, using: key, nonce: AgeFile.zeros).map(SymmetricKey.init(data:))
            else { throw BootstrapError(.notPermitted, "it was encrypted with another key") }
            let header = Array((lines[..<3].joined(separator: "\n") + "\n---").utf8)
            guard
                HMAC<SHA256>.isValidAuthenticationCode(code, authenticating: header, using: AgeFile.headerKey(fileKey))
            else { throw BootstrapError(.file, "its header was changed") }
            self.file = file
            self.payload = Payload(fileKey: fileKey, nonce: try file.read(upTo: AgeFile.saltBytes))
            self.ahead = try file.read(upTo: AgeFile.chunkBytes + AgeFile.tagBytes)
        }

        /// Fills the start of a buffer, and returns the number of bytes; 0 at the authenticated end of the file.
        func read(into buffer: UnsafeMutableRawBufferPointer) throws -> Int {
            if self.plain.isEmpty, let sealed = self.ahead {
                let next = try self.file.read(upTo: AgeFile.chunkBytes + AgeFile.tagBytes)
                let nonce = self.payload.nextNonce(isLast: next.isEmpty)
                guard let chunk = AgeFile.open(sealed, using: self.payload.key, nonce: nonce) else {
                    throw BootstrapError(.file, "its encrypted content was changed or truncated")
                }
                self.plain = chunk[...]
                self.ahead = next.isEmpty ? nil : next
            }
            let count = min(buffer.count, self.plain.count)
            self.plain.prefix(count).withUnsafeBytes { buffer.copyMemory(from: $0) }
            self.plain = self.plain.dropFirst(count)
            return count
        }

        private static func line(of file: Descriptor) throws -> String {
            var bytes: [UInt8] = []
            while bytes.count < 128, let byte = try file.read(upTo: 1).first, byte != UInt8(ascii: "\n") {
                bytes.append(byte)
            }
            return String(decoding: bytes, as: UTF8.self)
        }
    }

    /// The key for a file's chunks, and the chunk counter. Each nonce is the counter in 11 bytes, followed by a byte
    /// that marks the last chunk.
    private struct Payload {
        let key: SymmetricKey
        private var count: UInt64 = 0

        init(fileKey: SymmetricKey, nonce: [UInt8]) {
            let info = Array("payload".utf8)
            self.key = HKDF<SHA256>.deriveKey(inputKeyMaterial: fileKey, salt: nonce, info: info, outputByteCount: 32)
        }

        mutating func nextNonce(isLast: Bool) -> [UInt8] {
            defer { self.count += 1 }
            let counter = withUnsafeBytes(of: self.count.bigEndian) { [UInt8]($0) }
            return [0, 0, 0] + counter + [isLast ? 1 : 0]
        }
    }

    /// The nonce that encrypts the file key. It can be constant because the wrapping key is used only once.
    private static let zeros = [UInt8](repeating: 0, count: 12)

    private static func random() -> [UInt8] { SymmetricKey(size: .bits128).withUnsafeBytes { Array($0) } }

    private static func headerKey(_ fileKey: SymmetricKey) -> SymmetricKey {
        HKDF<SHA256>.deriveKey(inputKeyMaterial: fileKey, info: Array("header".utf8), outputByteCount: 32)
    }

    private static func wrappingKey(_ passphrase: String, salt: [UInt8], workFactor: Int) throws -> SymmetricKey {
        try KDF.Scrypt.deriveKey(
            from: Array(passphrase.utf8),
            salt: Array("\(Self.version)/scrypt".utf8) + salt,
            outputByteCount: 32,
            rounds: 1 << workFactor,
            blockSize: 8,
            parallelism: 1
        )
    }

    private static func seal(_ plain: [UInt8], using key: SymmetricKey, nonce: [UInt8]) throws -> [UInt8] {
        let box = try ChaChaPoly.seal(plain, using: key, nonce: ChaChaPoly.Nonce(data: nonce))
        return [UInt8](box.combined.dropFirst(nonce.count))
    }

    private static func open(_ sealed: [UInt8], using key: SymmetricKey, nonce: [UInt8]) -> [UInt8]? {
        (try? ChaChaPoly.open(ChaChaPoly.SealedBox(combined: nonce + sealed), using: key)).map { [UInt8]($0) }
    }
}
