internal import Core
internal import Linux
internal import Logging

/// A file with credentials, of which Martlet keeps a spare copy.
///
/// An operator may change such a file on purpose, so it is put back only if it looks like no edit. Its former content
/// then stays beside it, with `.damaged` after its name.
struct RestorableFile: Sendable {
    /// Any new key or certificate differs from the old one in more bytes than this.
    private static let flippedBytesMax = 8

    let path: String

    /// Returns nil for a file that is missing, and no bytes for one that the disk has lost.
    func read() throws -> [UInt8]? {
        do throws(SyscallError) {
            return try Files.read(self.path)
        } catch {
            if error.isNotFound { return nil }
            guard error.errno == ErrorNumber.inputOutput else { throw error }
            return []
        }
    }

    /// Sets the damaged content aside, lets `write` put the copy in its place, and logs that.
    func restore(logger: Logger, by write: () throws -> Void) throws {
        if let bytes = try self.read() { try Files.write(bytes, to: self.path + ".damaged", mode: 0o600) }
        try write()
        logger.warning("a lost or damaged file was restored from its copy", metadata: [LogKey.path: "\(self.path)"])
    }

    /// True if the bytes of a file differ from its copy in a way that looks like no edit.
    static func isDamaged(_ bytes: [UInt8], copyOf original: [UInt8]) -> Bool {
        guard bytes != original else { return false }
        if original.starts(with: bytes) { return !Self.isShortened(bytes, from: original) }
        if bytes.contains(0) || String(validating: bytes, as: UTF8.self) == nil { return true }
        // The file of the generation is a number, whose next value differs in one byte.
        guard bytes.count == original.count, original.count > Self.flippedBytesMax else { return false }
        return zip(bytes, original).count { $0 != $1 } <= Self.flippedBytesMax
    }

    /// True if an operator may have cut off the rest: whole PEM blocks, or the last providers of a YAML file.
    private static func isShortened(_ bytes: [UInt8], from original: [UInt8]) -> Bool {
        let rest = String(decoding: original[bytes.count...], as: UTF8.self)
        guard bytes.last == UInt8(ascii: "\n") else { return false }
        return rest.hasPrefix("-----BEGIN ") || rest.drop { $0 == " " }.hasPrefix("- identity:")
    }
}
