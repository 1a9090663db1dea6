internal import Core
internal import Identity
internal import Linux
internal import Logging

/// A copy of the `SharedKeys` with which a control plane has last served, from which lost and damaged files are put
/// back. It lies beside `pki/`, so that it outlasts the loss of that directory.
///
/// An operator may change keys on purpose, so a file is put back only if it looks like no edit. Its former content then
/// stays beside it, with `.damaged` after its name.
struct SpareKeys: Sendable {
    /// The pairs of files that an operator removes in order to get a new key.
    private static let pairs =
        ClusterAuthority.allCases.map { ["\($0.rawValue).crt", "\($0.rawValue).key"] } + [["sa.key", "sa.pub"]]
    /// Any new key or certificate differs from the old one in more bytes than this.
    private static let flippedBytesMax = 8

    /// The path of `pki/`.
    let directory: String

    private var file: CheckedFile { CheckedFile(path: self.directory + ".spare") }
    private var keys: SharedKeys? { self.file.text.flatMap(SharedKeys.init(json:)) }

    /// Copies the files, which must be known to work.
    func save() throws { try self.file.write(SharedKeys(directory: self.directory).json) }

    /// Gives a copy of `pki/` its own spare keys, which may be the only sound ones.
    func copy(besides directory: String) throws {
        if let text = self.file.text { try SpareKeys(directory: directory).file.write(text) }
    }

    /// Takes over the files that Martlet has just changed. A control plane that has never served gets no copy.
    func follow(_ change: (inout SharedKeys) -> Void) throws {
        guard var keys = self.keys else { return }
        change(&keys)
        try self.file.write(keys.json)
    }

    /// Puts back the files that are lost or damaged, and logs each.
    func repair(logger: Logger) throws {
        guard let keys = self.keys, !SharedKeys.isBeingWritten(in: self.directory) else { return }
        var found: [String: [UInt8]] = [:]
        for name in keys.files.keys { found[name] = try Self.read("\(self.directory)/\(name)") }
        let names = Self.needRepair(found, keys: keys.files)
        if !names.isEmpty { try Files.makeRestricted(self.directory) }
        for name in names {
            let path = "\(self.directory)/\(name)"
            if let bytes = found[name] { try Files.write(bytes, to: path + ".damaged", mode: 0o600) }
            try keys.write(file: name, to: self.directory)
            logger.warning("a lost or damaged key file was restored from its copy", metadata: [LogKey.path: "\(path)"])
        }
    }

    /// Returns nil for a file that is missing, and no bytes for one that the disk has lost.
    private static func read(_ path: String) throws -> [UInt8]? {
        do throws(SyscallError) {
            return try Files.read(path)
        } catch {
            if error.isNotFound { return nil }
            guard error.errno == ErrorNumber.inputOutput else { throw error }
            return []
        }
    }

    /// Returns the names of the files to put back. It does no I/O.
    /// - Parameter found: the content of the files that exist, by name.
    static func needRepair(_ found: [String: [UInt8]], keys: [String: String]) -> [String] {
        let removed = Self.pairs.filter { $0.allSatisfy { found[$0] == nil } }
        let isOnPurpose = removed.count < Self.pairs.count
        return keys.keys.sorted().filter { name in
            // Removing a former key is how an operator ends the trust in it at once.
            let mayBeRemoved = removed.joined().contains(name) || name.contains("-previous.")
            guard let bytes = found[name] else { return !isOnPurpose || !mayBeRemoved }
            return Self.isDamaged(bytes, copyOf: Array((keys[name] ?? "").utf8))
        }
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
