internal import Core
internal import Crypto
internal import FoundationEssentials
internal import Linux
internal import Reporting

/// The file format of age (https://age-encryption.org/v1), so that `age --decrypt` opens a backup without Martlet.
/// Files of any size are streamed, and no byte is handed out before it is authenticated.
///
///     age-encryption.org/v1
///     -> ARGUMENTS, for each `AgeKey`
///     the file key, wrapped for that key, in lines of 64 characters and a shorter last one
///     --- HMAC of the lines above
///     nonce (16) | chunks of 64 KiB, each with a ChaCha20-Poly1305 tag (16)
enum AgeFile {
    static let version = "age-encryption.org/v1"
    static let malformedHeader = BootstrapError(.file, "its header is not that of an age file")
    private static let chunkBytes = 64 << 10
    private static let tagBytes = 16
    private static let nonceBytes = 16

    /// True if the file at a path is of this format.
    static func isEncrypted(_ path: String) throws -> Bool { try Self.file(path, beginsWith: Self.version) }

    /// True if the file at a path is in age's ASCII armor, which Martlet neither writes nor reads.
    static func isArmored(_ path: String) throws -> Bool {
        try Self.file(path, beginsWith: "-----BEGIN AGE ENCRYPTED FILE-----")
    }

    private static func file(_ path: String, beginsWith text: String) throws -> Bool {
        try Descriptor(path: path, .readOnly).read(upTo: text.utf8.count) == Array(text.utf8)
    }

    /// The header of an existing file, which is not yet authenticated.
    struct Header {
        private static let bytesMax = 256 << 10
        private static let bodyColumns = 64

        private var stanzas: [AgeKey.Stanza] = []
        private var bytes: [UInt8] = []
        private var code: [UInt8] = []

        /// Reads a file up to the end of its header.
        init(_ file: Descriptor) throws {
            guard try self.line(of: file) == AgeFile.version else { throw AgeFile.malformedHeader }
            var line = try self.line(of: file)
            while line.hasPrefix("-> ") {
                let arguments = line.split(separator: " ").dropFirst().map(String.init)
                var body = ""
                repeat {
                    line = try self.line(of: file)
                    body += line
                } while line.utf8.count == Self.bodyColumns
                guard let wrapped = Base64.decodeUnpadded(body) else { throw AgeFile.malformedHeader }
                self.stanzas.append(AgeKey.Stanza(arguments: arguments, body: wrapped))
                line = try self.line(of: file)
            }
            // As in age, a passphrase must be a file's only key.
            guard line.hasPrefix("--- "), let code = Base64.decodeUnpadded(String(line.dropFirst(4))),
                self.stanzas.count == 1 || !self.stanzas.contains(where: \.isOfPassphrase)
            else { throw AgeFile.malformedHeader }
            self.code = code
            self.bytes.removeLast(line.utf8.count + 1 - "---".utf8.count)
        }

        /// Returns the file's key; nil if the file is for none of these keys.
        func fileKey(unwrappedBy keys: [AgeKey]) throws -> SymmetricKey? {
            for key in keys {
                for stanza in self.stanzas {
                    if let fileKey = try key.unwrap(stanza) { return fileKey }
                }
            }
            return nil
        }

        fileprivate func isAuthentic(under fileKey: SymmetricKey) -> Bool {
            HMAC<SHA256>.isValidAuthenticationCode(
                self.code,
                authenticating: self.bytes,
                using: AgeFile.headerKey(fileKey)
            )
        }

        private mutating func line(of file: Descriptor) throws -> String {
            let start = self.bytes.count
            while self.bytes.count < Self.bytesMax, let byte = try file.read(upTo: 1).first, byte < 0x80 {
                self.bytes.append(byte)
                if byte == UInt8(ascii: "\n") {
                    return String(decoding: self.bytes[start...].dropLast(), as: UTF8.self)
                }
            }
            throw AgeFile.malformedHeader
        }
    }

    /// Encrypts a stream of bytes into a file. Its methods block.
    final class Writer {
        private let file: Descriptor
        private var payload: Payload
        private var pending: [UInt8] = []

        /// Writes the header.
        /// - Parameter fileKey: 128 random bits, which no other file has.
        init(_ file: Descriptor, to keys: [AgeKey], fileKey: SymmetricKey) throws {
            let nonce = AgeFile.random()
            // A wrapped file key fits into one line.
            let stanzas = try keys.map { try $0.wrap(fileKey) }.map {
                "-> \($0.arguments.joined(separator: " "))\n\(Base64.encodeUnpadded($0.body))\n"
            }
            let header = "\(AgeFile.version)\n\(stanzas.joined())---"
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
        init(_ file: Descriptor, fileKey findKey: (Header) throws -> SymmetricKey) throws {
            let header = try Header(file)
            let fileKey = try findKey(header)
            guard header.isAuthentic(under: fileKey) else { throw BootstrapError(.file, "its header was changed") }
            self.file = file
            self.payload = Payload(fileKey: fileKey, nonce: try file.read(upTo: AgeFile.nonceBytes))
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

    static func random() -> [UInt8] { SymmetricKey(size: .bits128).withUnsafeBytes { Array($0) } }

    private static func headerKey(_ fileKey: SymmetricKey) -> SymmetricKey {
        HKDF<SHA256>.deriveKey(inputKeyMaterial: fileKey, info: Array("header".utf8), outputByteCount: 32)
    }

    static func seal(_ plain: [UInt8], using key: SymmetricKey, nonce: [UInt8]) throws -> [UInt8] {
        let box = try ChaChaPoly.seal(plain, using: key, nonce: ChaChaPoly.Nonce(data: nonce))
        return [UInt8](box.combined.dropFirst(nonce.count))
    }

    static func open(_ sealed: [UInt8], using key: SymmetricKey, nonce: [UInt8]) -> [UInt8]? {
        (try? ChaChaPoly.open(ChaChaPoly.SealedBox(combined: nonce + sealed), using: key)).map { [UInt8]($0) }
    }
}
