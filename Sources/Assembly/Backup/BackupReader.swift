internal import Archives
internal import ClusterPKI
internal import Core
internal import Crypto
internal import Linux
internal import NodeConfiguration
package import Reporting

/// One pass through a `BackupFile`, which decrypts it and checks its sums. Its methods block.
package final class BackupReader {
    /// The maximum size of a file that is read into memory. The checksums of 10 TiB of volumes stay below it.
    private static let textBytesMax = 256 << 20
    private static let textNames = Set(
        SharedKeys.names.map { "pki/\($0)" } + [
            BackupFile.flagsName, BackupFile.membersName, BackupFile.volumeListName, BackupFile.sumsName,
        ]
    )

    private let tar: ArchiveReader
    private let snapshot: Descriptor?
    private var texts: [String: [UInt8]] = [:]
    private var digests: [String: SHA256.Digest] = [:]
    /// The part of the volumes' archive that is being read.
    private var part: (name: String, hash: SHA256)?
    private var hasEnded = false
    /// The first error, after which nothing can be read.
    private var failure: (any Error)?

    private init(_ tar: ArchiveReader, snapshot: Descriptor?) {
        self.tar = tar
        self.snapshot = snapshot
    }

    /// Runs `body` with a reader. Errors about the file's content name its path, and say what to do.
    /// - Parameter snapshot: receives the store's snapshot.
    static func reading<Value>(
        _ path: String,
        key: BackupKey?,
        snapshot: Descriptor? = nil,
        _ body: (BackupReader) throws -> Value
    ) throws -> Value {
        guard Files.kind(of: "\(path)/.") != .directory else {
            throw BootstrapError(.badOption, "\(path) is a directory: name one of the backups in it")
        }
        guard try !AgeFile.isArmored(path) else {
            throw BootstrapError(.badOption, "\(path) is in age's ASCII armor: decrypt it with `age --decrypt` first")
        }
        guard try AgeFile.isEncrypted(path) == (key != nil) else {
            let problem = key == nil ? "is encrypted: name its key with" : "is not encrypted: leave out"
            throw BootstrapError(.badOption, "\(path) \(problem) --key-file")
        }
        let file = try Descriptor(path: path, .readOnly)
        do {
            let decrypted = try key.map { try AgeFile.Reader(file, fileKey: $0.fileKey) }
            return try Self.withArchive(path, read: { try decrypted?.read(into: $0) ?? file.read(into: $0) }) {
                try body(BackupReader($0, snapshot: snapshot))
            }
        } catch let error as SyscallError {
            throw error
        } catch let error as BootstrapError where error.code == .notPermitted {
            throw BootstrapError(
                .notPermitted,
                "--key-file does not open \(path): \(error). Name the file with the backup's identity or passphrase"
            )
        } catch {
            throw Self.damage(of: path, error)
        }
    }

    /// Returns the error for a file that has failed a check.
    package static func damage(of path: String, _ cause: any Error) -> BootstrapError {
        BootstrapError(.file, "\(path) is damaged, or no backup: \(cause). Use another copy or an earlier backup")
    }

    /// Returns the text of `SHA256SUMS` for digests that are keyed by file name.
    static func sums(_ digests: [String: SHA256.Digest]) -> String {
        digests.sorted { $0.key < $1.key }.map { "\(Hexadecimal.encode($0.value))  \($0.key)\n" }.joined()
    }

    /// Reads only the first file, and returns the flags in it, which no sum has confirmed.
    func leadingRecord() throws -> NodeRecord {
        guard let entry = try self.tar.next(), entry.path == BackupFile.flagsName else { return NodeRecord() }
        try Self.withBuffer { try self.take(entry, through: $0) }
        return NodeRecord(text: String(decoding: self.texts[entry.path] ?? [], as: UTF8.self))
    }

    /// Runs `body` with the tar archive of the volumes, which has no entries if the backup has no volumes.
    func withVolumes(_ body: (ArchiveReader) throws -> Void) throws {
        try Self.withArchive("of the volumes", read: self.readVolumes, body)
    }

    /// Reads the rest, and checks all sums.
    /// - Returns: the files other than the snapshot and the volumes.
    func finish() throws -> [String: String] {
        try Self.withBuffer { while try self.readVolumes(into: $0) > 0 {} }
        try self.tar.finish()
        guard self.texts[BackupFile.sumsName] == Array(Self.sums(self.digests).utf8) else {
            throw BootstrapError(.file, "its files do not match \(BackupFile.sumsName)")
        }
        return self.texts.mapValues { String(decoding: $0, as: UTF8.self) }
    }

    /// Reads the next bytes of the volumes' archive, and takes the other files on the way. Returns 0 at the end.
    private func readVolumes(into buffer: UnsafeMutableRawBufferPointer) throws -> Int {
        if let failure { throw failure }
        do {
            while !self.hasEnded {
                let count = try self.readPart(into: buffer)
                if count > 0 { return count }
                try self.advance(through: buffer)
            }
            return 0
        } catch {
            self.failure = error
            throw error
        }
    }

    private func readPart(into buffer: UnsafeMutableRawBufferPointer) throws -> Int {
        guard let name = self.part?.name else { return 0 }
        let count = try self.tar.read(into: buffer)
        self.part?.hash.update(bufferPointer: UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        if count == 0 { self.digests[name] = self.part.take()?.hash.finalize() }
        return count
    }

    private func advance(through buffer: UnsafeMutableRawBufferPointer) throws {
        guard let entry = try self.tar.next() else {
            self.hasEnded = true
            return
        }
        if entry.path.hasPrefix(BackupFile.partPrefix), entry.kind == .file {
            self.part = (entry.path, SHA256())
        } else {
            try self.take(entry, through: buffer)
        }
    }

    /// Reads a file that is no part of the volumes.
    private func take(_ entry: ArchiveEntry, through buffer: UnsafeMutableRawBufferPointer) throws {
        let isText = Self.textNames.contains(entry.path) && entry.size <= Self.textBytesMax
        var text: [UInt8] = []
        while case let count = try self.tar.read(into: buffer), count > 0 {
            let bytes = UnsafeRawBufferPointer(rebasing: buffer[..<count])
            if isText { text += bytes }
            if entry.path == BackupFile.snapshotName { try self.snapshot?.writeAll(bytes) }
        }
        guard isText else { return }
        self.texts[entry.path] = text
        if entry.path != BackupFile.sumsName { self.digests[entry.path] = SHA256.hash(data: text) }
    }

    private static func withBuffer(_ body: (UnsafeMutableRawBufferPointer) throws -> Void) rethrows {
        try withUnsafeTemporaryAllocation(byteCount: 1 << 20, alignment: 16, body)
    }

    /// Runs `body` with a reader of a stream. If `read` fails, that error is thrown: libarchive knows only that it did.
    private static func withArchive<Value>(
        _ name: String,
        read: @escaping (UnsafeMutableRawBufferPointer) throws -> Int,
        _ body: (ArchiveReader) throws -> Value
    ) throws -> Value {
        var cause: (any Error)?
        do {
            let archive = try ArchiveReader(name) { buffer in
                do {
                    return try read(buffer)
                } catch {
                    cause = error
                    throw error
                }
            }
            return try body(archive)
        } catch {
            throw cause ?? error
        }
    }
}
