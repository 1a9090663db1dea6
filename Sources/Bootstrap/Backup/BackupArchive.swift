internal import Archives
internal import Core
internal import Identity
internal import Linux
internal import Store

/// A backup: a tar archive of all that a cluster cannot make anew, for root's eyes only.
///
///     node-flags     the control plane's flags
///     pki/…          the `SharedKeys`
///     SHA256SUMS     of those files, as sha256sum(1) writes it
///     store.db       a snapshot in etcd's format, which ends with its own SHA-256
struct BackupArchive {
    private static let (flagsName, sumsName, snapshotName) = ("node-flags", "SHA256SUMS", "store.db")
    private static let chunkBytes = 1 << 20

    let flags: [String: String]
    let keys: SharedKeys
    /// The store's revision.
    let revision: Int64

    /// Backs up a running control plane. The file comes to be as a whole, after it was read back, or not at all.
    static func make(at path: String, of options: ClusterOptions, store: StoreMembership) async throws -> BackupArchive
    {
        let partial = "\(path).\(String(UInt32.random(in: 0 ... .max), radix: 36)).partial"
        let snapshot = "\(partial).\(Self.snapshotName)"
        defer { for path in [snapshot, partial] { try? Files.remove(path) } }
        let file = try Descriptor(path: snapshot, [.readWrite, .create, .exclusive])
        try await store.withClient { try await $0.snapshot { try file.writeAll($0) } }
        // After the snapshot: encryption keys are only ever added.
        let keys = try SharedKeys(directory: ClusterLayout(options).pki)
        var texts = Dictionary(uniqueKeysWithValues: keys.files.map { ("pki/\($0.key)", $0.value) })
        texts[Self.flagsName] = SavedFlags.text(options.flags)
        texts[Self.sumsName] = Self.sums(of: texts)
        do {
            try Self.write(texts, snapshot: file, to: partial)
        } catch let error as ArchiveError {
            throw BootstrapError(.file, "\(path): \(error); is its disk full?")
        }
        let archive = try BackupArchive(path: partial, unpackingSnapshotTo: snapshot)
        try Files.rename(partial, to: path)
        try Descriptor(path: Files.parent(path), [.readOnly, .directory]).sync()
        return archive
    }

    private static func write(_ texts: [String: String], snapshot: Descriptor, to path: String) throws {
        let output = try Descriptor(path: path, [.writeOnly, .create, .exclusive])
        let tar = try TarWriter(output)
        let now = (Int(SystemWallClock().now().secondsSinceEpoch), 0)
        for (name, text) in texts.sorted(by: { $0.key < $1.key }) {
            try tar.begin(
                ArchiveEntry(path: name, kind: .file, mode: 0o600, size: Int64(text.utf8.count), modified: now)
            )
            try Array(text.utf8).withUnsafeBytes(tar.write)
        }
        let size = try snapshot.size()
        try tar.begin(ArchiveEntry(path: Self.snapshotName, kind: .file, mode: 0o600, size: size, modified: now))
        for offset in stride(from: 0, to: size, by: Self.chunkBytes) {
            try snapshot.read(at: offset, count: min(Self.chunkBytes, Int(size - offset))).withUnsafeBytes(tar.write)
        }
        try tar.finish()
        try output.sync()
    }

    /// Reads an archive and verifies every byte of its files; throws what is wrong with it.
    init(path: String, unpackingSnapshotTo snapshot: String) throws {
        var texts: [String: String]
        do {
            texts = try Self.unpack(path, snapshot: snapshot)
            self.revision = try SnapshotStatus(path: snapshot, checksHash: true).revision
        } catch let error as SyscallError {
            throw error
        } catch {
            throw BootstrapError(.file, "\(path) is damaged, or no backup: \(error)")
        }
        let sums = texts.removeValue(forKey: Self.sumsName)
        guard sums == Self.sums(of: texts), let keys = SharedKeys({ texts["pki/\($0)"] }) else {
            throw BootstrapError(.file, "\(path) is damaged: its keys and flags do not match \(Self.sumsName)")
        }
        self.keys = keys
        self.flags = SavedFlags.flags(in: texts[Self.flagsName] ?? "")
    }

    /// Writes the snapshot to its file, and returns the other files that a backup has.
    private static func unpack(_ path: String, snapshot: String) throws -> [String: String] {
        let known = Set(SharedKeys.names.map { "pki/\($0)" } + [Self.flagsName, Self.sumsName])
        let tar = try TarReader(Descriptor(path: path, .readOnly))
        let output = try Descriptor(path: snapshot, [.writeOnly, .create, .truncate, .noFollow])
        var files: [String: [UInt8]] = [:]
        var buffer = [UInt8](repeating: 0, count: Self.chunkBytes)
        while let entry = try tar.next() {
            let isText = known.contains(entry.path) && entry.size <= KeyFile.sizeBytesMax
            while case let count = try buffer.withUnsafeMutableBytes(tar.read), count > 0 {
                if isText { files[entry.path, default: []] += buffer[..<count] }
                if entry.path == Self.snapshotName { try output.writeAll(Array(buffer[..<count])) }
            }
        }
        return files.mapValues { String(decoding: $0, as: UTF8.self) }
    }

    private static func sums(of texts: [String: String]) -> String {
        texts.sorted { $0.key < $1.key }.map { "\(HashName.sha256($0.value))  \($0.key)\n" }.joined()
    }
}
