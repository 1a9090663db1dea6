internal import Archives
internal import Core
internal import Crypto
internal import Linux
internal import LocalVolumes
internal import Store

/// Makes a `BackupArchive` of a running control plane.
struct BackupWriter {
    /// The size of one part of the volumes' archive. Each part is held in memory.
    private static let partBytes = 4 << 20
    /// The name prefix of an unfinished archive, which its writer keeps locked. The snapshot's name adds `.db`.
    private static let partialPrefix = ".martlet-partial-"

    let options: ClusterOptions
    let store: StoreMembership
    /// True to include this node's local volumes and their snapshots.
    var includesVolumes = false
    /// The key to encrypt with; nil for a plain tar archive.
    var key: BackupKey?

    private var layout: ClusterLayout { ClusterLayout(self.options) }

    /// Writes the archive atomically: the file appears only after it has been read back and verified.
    /// - Returns: the archive, and warnings about its volumes.
    func write(to path: String) async throws -> (archive: BackupArchive, warnings: [String]) {
        let directory = Files.parent(path)
        self.removeLeftovers(in: directory)
        let name = "\(Self.partialPrefix)\(String(UInt32.random(in: 0 ... .max), radix: 36))"
        let partial = "\(directory)/\(name)"
        // Unencrypted data must never be written to the directory for encrypted backups, even briefly.
        let snapshot = self.key == nil ? "\(partial).db" : "\(self.layout.store)\(name).db"
        let output = try Descriptor(path: partial, [.writeOnly, .create, .exclusive])
        try output.lockWaiting()
        defer { withExtendedLifetime(output) { for path in [snapshot, partial] { try? Files.remove(path) } } }
        let file = try Descriptor(path: snapshot, [.writeOnly, .create, .exclusive])
        try await self.store.withClient { try await $0.snapshot { try file.writeAll($0) } }
        let warnings: [String]
        do {
            warnings = try self.pack(snapshot: snapshot, to: output)
        } catch let error as ArchiveError {
            throw BootstrapError(.file, "\(path): \(error)")
        }
        let archive = try BackupArchive(path: partial, key: self.key, unpackingSnapshotTo: snapshot)
        try Files.rename(partial, to: path)
        try Descriptor(path: directory, [.readOnly, .directory]).sync()
        return (archive, warnings)
    }

    /// Removes the files of interrupted backups. Errors are ignored, so that they do not prevent a new backup.
    private func removeLeftovers(in directory: String) {
        for name in (try? Files.names(in: directory)) ?? []
        where name.hasPrefix(Self.partialPrefix) && !name.hasSuffix(".db") {
            let path = "\(directory)/\(name)"
            guard (try? Descriptor(path: path, [.writeOnly, .noFollow, .nonblocking]).lock()) == true else { continue }
            for leftover in ["\(self.layout.store)\(name).db", "\(path).db", path] {
                try? Files.remove(leftover)
            }
        }
    }

    /// Writes the tar archive, and returns warnings about the volumes. Keys and volumes are read after the snapshot was
    /// taken, so that all those that the snapshot refers to are included.
    private func pack(snapshot: String, to output: Descriptor) throws -> [String] {
        let encrypted = try self.key.map { try AgeFile.Writer(output, passphrase: $0.passphrase) }
        let tar = try TarWriter { try encrypted?.write($0) ?? output.writeAll($0) }
        let now = (Int(SystemWallClock().now().secondsSinceEpoch), 0)
        var digests: [String: SHA256.Digest] = [:]
        func begin(_ name: String, size: Int64) throws {
            try tar.begin(ArchiveEntry(path: name, kind: .file, mode: 0o600, size: size, modified: now))
        }
        func add(_ name: String, _ bytes: [UInt8]) throws {
            try begin(name, size: Int64(bytes.count))
            try bytes.withUnsafeBytes(tar.write)
            digests[name] = SHA256.hash(data: bytes)
        }
        let volumes = self.includesVolumes ? try VolumeDirectory(root: self.layout.volumes).items() : []
        var warnings: [String] = []
        try add(BackupArchive.flagsName, Array(SavedFlags.text(self.options.flags).utf8))
        for (name, text) in try SharedKeys(directory: self.layout.pki).files.sorted(by: { $0.key < $1.key }) {
            try add("pki/\(name)", Array(text.utf8))
        }
        let source = try Descriptor(path: snapshot, .readOnly)
        try begin(BackupArchive.snapshotName, size: source.size())
        while case let bytes = try source.read(upTo: Self.partBytes), !bytes.isEmpty {
            try bytes.withUnsafeBytes(tar.write)
        }
        if !volumes.isEmpty {
            try add(BackupArchive.volumeListName, Array(volumes.map { $0 + "\n" }.joined().utf8))
            warnings = try VolumeTar.pack(volumes, in: self.layout.volumes) { pipe in
                // All numbers have the same number of digits, so that the parts' names sort in order.
                var number = 100_000_000
                while case let bytes = try pipe.read(upTo: Self.partBytes), !bytes.isEmpty {
                    try add("\(BackupArchive.partPrefix)\(number)", bytes)
                    number += 1
                }
            }
        }
        try add(BackupArchive.sumsName, Array(BackupArchive.sums(digests).utf8))
        try tar.finish()
        try encrypted?.finish()
        try output.sync()
        return warnings
    }
}
