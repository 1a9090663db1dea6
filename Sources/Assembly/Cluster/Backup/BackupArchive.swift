internal import Archives
internal import Core
internal import Crypto
internal import Identity
internal import Linux
internal import Store

/// A backup: a tar archive, readable only by root, of all that a cluster cannot recreate. It may be an `AgeFile`.
///
///     node-flags     the control plane's flags
///     pki/…          the `SharedKeys`
///     store.db       a snapshot in etcd's format, which ends with its own SHA-256
///     volume-names   the items of the node's `VolumeDirectory` that follow, if any
///     volumes/N      a tar archive of those items, cut into parts because its size is not known beforehand
///     SHA256SUMS     of all files but the snapshot, as sha256sum(1) writes it
struct BackupArchive {
    static let (flagsName, sumsName, snapshotName) = ("node-flags", "SHA256SUMS", "store.db")
    static let (volumeListName, partPrefix) = ("volume-names", "volumes/")
    /// The maximum size of a file that is read into memory. The checksums of 10 TiB of volumes stay below it.
    private static let textBytesMax = 256 << 20

    let flags: [String: String]
    let keys: SharedKeys
    /// The store's revision.
    let revision: Int64
    /// The names of the volumes and snapshots in the archive.
    let volumes: [String]
    private let path: String
    private let key: BackupKey?

    /// Reads an archive and verifies every byte of its files. Throws an error that says what is wrong with it.
    init(path: String, key: BackupKey?, unpackingSnapshotTo snapshot: String) throws {
        guard Files.kind(of: "\(path)/.") != .directory else {
            throw BootstrapError(.badOption, "\(path) is a directory: name one of the backups in it")
        }
        guard try AgeFile.isEncrypted(path) == (key != nil) else {
            let problem = key == nil ? "is encrypted: name its key with" : "is not encrypted: leave out"
            throw BootstrapError(.badOption, "\(path) \(problem) --key-file")
        }
        let output = try Descriptor(path: snapshot, [.writeOnly, .create, .truncate, .noFollow])
        let texts = try Self.read(path, key: key, snapshot: output, volumes: nil)
        self.revision = try Self.explaining(path) { try SnapshotStatus(path: snapshot, checksHash: true).revision }
        guard let keys = SharedKeys({ texts["pki/\($0)"] }) else {
            throw Self.damage(of: path, "it lacks the cluster's keys")
        }
        self.keys = keys
        self.flags = SavedFlags.flags(in: texts[Self.flagsName] ?? "")
        self.volumes = (texts[Self.volumeListName] ?? "").split(separator: "\n").map(String.init)
        self.path = path
        self.key = key
    }

    /// True if a file is empty or begins as a backup does, so that another backup may replace it.
    static func isReplaceable(_ path: String) throws -> Bool {
        // The first entry's name may follow an extended header.
        let start = try Descriptor(path: path, .readOnly).read(upTo: 2048)
        return try start.isEmpty || start.firstRange(of: Array("\(Self.flagsName)\0".utf8)) != nil
            || AgeFile.isEncrypted(path)
    }

    /// Extracts the given items of `volumes` into a directory.
    func unpack(volumes items: [String], in directory: String) throws {
        try VolumeTar.unpack(items, in: directory) { pipe in
            _ = try Self.read(self.path, key: self.key, snapshot: nil, volumes: pipe)
        }
    }

    /// Returns the text of `SHA256SUMS` for digests that are keyed by file name.
    static func sums(_ digests: [String: SHA256.Digest]) -> String {
        digests.sorted { $0.key < $1.key }.map { "\(Hexadecimal.encode($0.value))  \($0.key)\n" }.joined()
    }

    /// Reads the archive to its end, and checks its sums.
    /// - Parameters:
    ///   - snapshot: receives the store's snapshot.
    ///   - volumes: receives the tar archive of the volumes.
    /// - Returns: the other files.
    private static func read(
        _ path: String,
        key: BackupKey?,
        snapshot: Descriptor?,
        volumes: Descriptor?
    ) throws -> [String: String] {
        let known = Set(SharedKeys.names.map { "pki/\($0)" } + [Self.flagsName, Self.volumeListName, Self.sumsName])
        var files: [String: [UInt8]] = [:]
        var digests: [String: SHA256.Digest] = [:]
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 20, alignment: 16)
        defer { buffer.deallocate() }
        try Self.withReader(of: path, key: key) { tar in
            while let entry = try tar.next() {
                let isText = known.contains(entry.path) && entry.size <= Self.textBytesMax
                let isPart = entry.path.hasPrefix(Self.partPrefix) && entry.kind == .file
                var hash = SHA256()
                while case let count = try tar.read(into: buffer), count > 0 {
                    let bytes = UnsafeRawBufferPointer(rebasing: buffer[..<count])
                    if isText || isPart { hash.update(bufferPointer: bytes) }
                    if isText { files[entry.path, default: []] += bytes }
                    if isPart { try volumes?.writeAll(bytes) }
                    if entry.path == Self.snapshotName { try snapshot?.writeAll(bytes) }
                }
                if isText || isPart, entry.path != Self.sumsName { digests[entry.path] = hash.finalize() }
            }
        }
        guard files[Self.sumsName] == Array(Self.sums(digests).utf8) else {
            throw Self.damage(of: path, "its files do not match \(Self.sumsName)")
        }
        return files.mapValues { String(decoding: $0, as: UTF8.self) }
    }

    private static func withReader(of path: String, key: BackupKey?, _ body: (ArchiveReader) throws -> Void) throws {
        let file = try Descriptor(path: path, .readOnly)
        try Self.explaining(path) {
            let decrypted = try key.map { try AgeFile.Reader(file, passphrase: $0.passphrase) }
            // libarchive knows only that reading failed, not why.
            var cause: (any Error)?
            do {
                let tar = try ArchiveReader(path) { buffer in
                    do {
                        return try decrypted?.read(into: buffer) ?? file.read(into: buffer)
                    } catch {
                        cause = error
                        throw error
                    }
                }
                try body(tar)
                _ = try tar.finish()
            } catch {
                throw cause ?? error
            }
        }
    }

    private static func damage(of path: String, _ cause: String) -> BootstrapError {
        BootstrapError(.file, "\(path) is damaged, or no backup: \(cause). Use another copy or an earlier backup")
    }

    /// Runs `body`, and adds the archive's path to errors about its content.
    private static func explaining<Value>(_ path: String, _ body: () throws -> Value) throws -> Value {
        do {
            return try body()
        } catch let error as SyscallError {
            throw error
        } catch let error as BootstrapError where error.code == .notPermitted {
            throw BootstrapError(
                .notPermitted,
                "--key-file does not open \(path): \(error). Name the file that the backup was made with"
            )
        } catch {
            throw Self.damage(of: path, "\(error)")
        }
    }
}
