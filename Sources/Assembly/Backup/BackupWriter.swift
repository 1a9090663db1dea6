internal import Archives
internal import ClusterPKI
internal import Core
internal import Crypto
internal import Glibc
package import HighAvailability
internal import Linux
internal import LocalVolumes
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Store

/// Makes the `BackupFile` of a running control plane, or of a worker.
package struct BackupWriter {
    /// The size of one part of the volumes' archive. Each part is held in memory.
    private static let partBytes = 4 << 20
    /// The name prefix of an unfinished archive, which its writer keeps locked. The snapshot's name adds `.db`.
    private static let partialPrefix = ".martlet-partial-"

    let options: ClusterOptions
    /// Nil on a worker.
    let store: StoreMembership?
    /// The nodes on this machine whose local volumes and snapshots are included.
    var nodesWithVolumes: [ClusterOptions]
    /// The key to encrypt with; nil for a plain tar archive.
    var key: BackupKey?

    package init(
        options: ClusterOptions,
        store: StoreMembership?,
        nodesWithVolumes: [ClusterOptions] = [],
        key: BackupKey? = nil
    ) {
        self.options = options
        self.store = store
        self.nodesWithVolumes = nodesWithVolumes
        self.key = key
    }

    private var layout: ClusterLayout { ClusterLayout(self.options) }

    /// Writes the archive atomically: the file appears only after it has been read back and verified.
    /// - Parameter willAppear: called before that with the archive and its size in bytes.
    /// - Returns: the archive, and warnings about its volumes.
    package func write(to path: String, willAppear: (BackupFile, Int64) throws -> Void = { _, _ in }) async throws
        -> (file: BackupFile, warnings: [String])
    {
        let directory = Files.parent(path)
        self.removeLeftovers(in: directory)
        let name = "\(Self.partialPrefix)\(RandomText.token(length: 7))"
        let partial = "\(directory)/\(name)"
        // Unencrypted data must never be written to the directory for encrypted backups, even briefly.
        let snapshotPath = self.key == nil ? "\(partial).db" : "\(self.layout.store)\(name).db"
        let output = try Descriptor(path: partial, [.writeOnly, .create, .exclusive])
        try output.lockWaiting()
        defer { withExtendedLifetime(output) { for path in [snapshotPath, partial] { try? Files.remove(path) } } }
        if let store {
            let snapshot = try Descriptor(path: snapshotPath, [.writeOnly, .create, .exclusive])
            try await store.withClient { try await $0.snapshot { try snapshot.writeAll($0) } }
        }
        let warnings: [String]
        let fileKey = SymmetricKey(size: .bits128)
        do {
            warnings = try self.pack(snapshot: self.store == nil ? nil : snapshotPath, to: output, fileKey: fileKey)
        } catch let error as ArchiveError {
            let isFull = (error.cause as? SyscallError)?.isForLackOfSpace == true
            throw BootstrapError(isFull ? .diskFull : .file, "\(path): \(error)")
        }
        // Otherwise the page cache would be verified, and not the disk.
        _ = posix_fadvise(output.number, 0, 0, POSIX_FADV_DONTNEED)
        let copy = self.store == nil ? nil : try Descriptor(path: snapshotPath, [.writeOnly, .truncate])
        let key = self.key == nil ? nil : BackupKey(fileKey: fileKey)
        let file = try BackupFile(path: partial, key: key, snapshot: copy)
        if let defect = await file.defects().first {
            throw BootstrapError(.file, "no backup was saved, because it could not be restored: \(defect)")
        }
        try willAppear(file, output.size())
        try Files.rename(partial, to: path)
        try Descriptor(path: directory, [.readOnly, .directory]).sync()
        return (file, warnings)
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
    private func pack(snapshot: String?, to output: Descriptor, fileKey: SymmetricKey) throws -> [String] {
        let encrypted = try self.key.map { try AgeFile.Writer(output, to: $0.encryptionKeys(), fileKey: fileKey) }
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
        var record = self.options.record
        if snapshot == nil {
            record = NodeRecord(settings: record.settings.filter { $0.isAt("node.name") }, role: record.role)
        }
        try add(BackupFile.flagsName, Array(record.text.utf8))
        if let snapshot {
            for (name, text) in try SharedKeys(directory: self.layout.pki).files.sorted(by: { $0.key < $1.key }) {
                try add("pki/\(name)", Array(text.utf8))
            }
            let members = self.layout.otherMembers.readOrEmpty().map { $0.line + "\n" }.joined()
            if !members.isEmpty { try add(BackupFile.membersName, Array(members.utf8)) }
            let source = try Descriptor(path: snapshot, .readOnly)
            try begin(BackupFile.snapshotName, size: source.size())
            while case let bytes = try source.read(upTo: Self.partBytes), !bytes.isEmpty {
                try bytes.withUnsafeBytes(tar.write)
            }
        }
        let warnings = try self.packVolumes(add: add)
        try add(BackupFile.sumsName, Array(BackupReader.sums(digests).utf8))
        try tar.finish()
        try encrypted?.finish()
        try output.sync()
        return warnings
    }

    /// Hands the parts of the volumes' archive and the list of its items to `add`, and returns warnings about them.
    private func packVolumes(add: @escaping (_ name: String, [UInt8]) throws -> Void) throws -> [String] {
        let items = try self.nodesWithVolumes.flatMap { node in
            let root = ClusterLayout(node).volumes
            let prefix = BackupFile.prefix(of: node.nodeName, maker: self.options.nodeName)
            return try VolumeDirectory(root: root).items().map { (id: $0, path: "\(root)/\($0)", name: prefix + $0) }
        }
        var warnings = try self.nodesWithVolumes.flatMap {
            try VolumeDirectory(root: ClusterLayout($0).volumes).waitingVolumes()
        }
        .map { "the volume \($0) is not in it, because its restored copy is not in use: see \(command: .listVolumes)" }
        guard !items.isEmpty else { return warnings }
        // All numbers have the same number of digits, so that the parts' names sort in order.
        var number = 100_000_000
        var part = [UInt8]()
        func flush() throws {
            try add("\(BackupFile.partPrefix)\(number)", part)
            number += 1
            part.removeAll(keepingCapacity: true)
        }
        let packer = try TreePacker { bytes in
            if part.count + bytes.count > Self.partBytes { try flush() }
            part += bytes
        }
        var names = ""
        for (id, path, name) in items {
            // The driver deletes the record first, so the data were whole if it is there after them.
            guard let problems = try packer.add("\(path)/\(BackupFile.dataName)", as: "\(name)/\(BackupFile.dataName)"),
                try packer.add("\(path)/\(BackupFile.recordName)", as: "\(name)/\(BackupFile.recordName)") != nil
            else {
                warnings.append("the volume \(id) is not in it, because it has been deleted or moved")
                continue
            }
            names += "\(name)\n"
            warnings += TreePacker.Warning.allCases.filter(problems.contains).map {
                "the volume \(id) \(Self.text($0))"
            }
        }
        try packer.finish()
        try flush()
        try add(BackupFile.volumeListName, Array(names.utf8))
        return warnings
    }

    private static func text(_ warning: TreePacker.Warning) -> String {
        switch warning {
        case .longPaths: "has paths of 4000 bytes or more, which were left out"
        case .hugeFiles: "has files of more than 1 PiB, which were left out"
        case .manyAttributes: "has files with more than 512 KiB of extended attributes, of which some were left out"
        case .leases: "has files on which a process has kept a lease, which were left out"
        case .changes: "has files that changed while they were copied"
        }
    }
}
