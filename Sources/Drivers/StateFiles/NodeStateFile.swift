internal import Core
internal import Crypto
internal import Linux

/// A file with a part of a node's state. It is versioned, checksummed and durable, and a missing file is told apart
/// from a damaged one. Every function blocks.
///
///     # martlet-state 1 SHA256       the version, and the checksum of that version and the content
///     CONTENT
package struct NodeStateFile<Value: StateValue>: Sendable {
    private static var prefix: String { "# martlet-state " }
    private static var bytesMax: Int { 16 << 20 }

    package let path: String
    private let former: FormerFormat<Value>?
    private let replace: @Sendable (_ path: String, _ bytes: [UInt8]) throws -> Void

    /// Refers to the file at a path. It need not exist, but its directory must before it is written.
    /// - Parameter replace: puts the bytes into the file atomically, by default so that they survive a power cut.
    package init(
        path: String,
        former: FormerFormat<Value>? = nil,
        replace: (@Sendable (_ path: String, _ bytes: [UInt8]) throws -> Void)? = nil
    ) {
        self.path = path
        self.former = former
        self.replace = replace ?? { try Files.replace($0, with: $1) }
    }

    /// Returns the value, or nil if there is no file.
    /// - Throws: `StateFileError` if the file is damaged or of a later version, and `SyscallError` if it is unreadable.
    package func read() throws -> Value? {
        let bytes: [UInt8]
        do {
            bytes = try Files.read(self.path, upTo: Self.bytesMax)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
        return try self.value(in: bytes)
    }

    /// Replaces the file atomically. Only its owner can read it.
    package func write(_ value: Value) throws {
        if let former, former.isInUse() { return try self.replace(self.path, Array(former.encode(value).utf8)) }
        let content = try value.encoded()
        try self.replace(self.path, Self.header(version: Value.version, for: content) + content)
    }

    /// Removes the file, so that a power cut does not bring it back. A missing file is no error.
    package func remove() throws {
        guard Files.kind(of: self.path) != nil else { return }
        try Files.remove(self.path)
        try Descriptor(path: Files.parent(self.path), [.readOnly, .directory]).sync()
    }

    private func value(in bytes: [UInt8]) throws -> Value {
        guard bytes.starts(with: Self.prefix.utf8), let newline = bytes.firstIndex(of: UInt8(ascii: "\n")) else {
            guard let value = self.former?.value(in: bytes) else {
                throw StateFileError(.damaged, path: self.path)
            }
            return value
        }
        let content = Array(bytes[(newline + 1)...])
        let digits = bytes.dropFirst(Self.prefix.utf8.count).prefix { $0 != UInt8(ascii: " ") }
        guard let version = Int(String(decoding: digits, as: UTF8.self)),
            bytes[...newline].elementsEqual(Self.header(version: version, for: content))
        else { throw StateFileError(.damaged, path: self.path) }
        guard version <= Value.version else { throw StateFileError(.laterVersion, path: self.path) }
        guard let value = try? Value(decoding: content) else { throw StateFileError(.damaged, path: self.path) }
        return value
    }

    private static func header(version: Int, for content: [UInt8]) -> [UInt8] {
        let checksum = SHA256.hash(data: Array("\(version)\n".utf8) + content)
        return Array("\(Self.prefix)\(version) \(Hexadecimal.encode(checksum))\n".utf8)
    }
}
