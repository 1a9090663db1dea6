internal import Core
internal import Identity
internal import Linux
internal import Logging

/// A copy of the `SharedKeys` with which a control plane has last served, from which lost and damaged files are put
/// back. It lies beside `pki/`, so that it outlasts the loss of that directory.
///
/// An operator may replace keys on purpose, so a file is put back only if no edit could have left it as it is.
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
        for name in keys.files.keys { found[name] = try? Files.read("\(self.directory)/\(name)") }
        let names = Self.needRepair(found, keys: keys.files)
        if !names.isEmpty { try Files.makeRestricted(self.directory) }
        for name in names {
            try keys.write(file: name, to: self.directory)
            let path = "\(self.directory)/\(name)"
            logger.warning("a lost or damaged key file was restored from its copy", metadata: [LogKey.path: "\(path)"])
        }
    }

    /// Returns the names of the files to put back. It does no I/O.
    /// - Parameter found: the content of the files that exist, by name.
    static func needRepair(_ found: [String: [UInt8]], keys: [String: String]) -> [String] {
        let removed = Self.pairs.filter { $0.allSatisfy { found[$0] == nil } }
        let isOnPurpose = removed.count < Self.pairs.count
        return keys.keys.sorted().filter { name in
            guard let bytes = found[name] else { return !isOnPurpose || !removed.joined().contains(name) }
            return Self.isDamaged(bytes, copyOf: Array((keys[name] ?? "").utf8))
        }
    }

    private static func isDamaged(_ bytes: [UInt8], copyOf original: [UInt8]) -> Bool {
        guard bytes != original else { return false }
        // A bundle from which an operator has cut the last certificate ends where a PEM block does.
        if original.starts(with: bytes) { return !bytes.reversed().starts(with: Self.blockEnd.reversed()) }
        if bytes.contains(0) || String(validating: bytes, as: UTF8.self) == nil { return true }
        // The file of the generation is a number, whose next value differs in one byte.
        guard bytes.count == original.count, original.count > Self.flippedBytesMax else { return false }
        return zip(bytes, original).count { $0 != $1 } <= Self.flippedBytesMax
    }

    private static let blockEnd = Array("-----END CERTIFICATE-----\n".utf8)
}
