internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux
internal import Synchronization

/// A log file that is rotated when it has grown too large. State: `Mutex`, although only one thread writes.
final class AuditFile: Sendable {
    /// The log rotation and retention limits.
    struct Rotation: Hashable, Sendable {
        /// The size in bytes beyond which the file is rotated; 0 turns rotation off.
        var sizeBytesMax = 100 << 20
        /// The maximum number of rotated files to keep; 0 means no limit.
        var backupsMax = 0
        /// The maximum age of rotated files in days; 0 means no limit.
        var ageDaysMax = 0
    }

    /// The file as it was before a write.
    private struct Present {
        var handle: Descriptor
        var status: stat
        var sizeBytes: Int { Int(self.status.st_size) }
    }

    private let path: String
    private let rotation: Rotation
    private let clock: any WallClock
    private let handle = Mutex<Descriptor?>(nil)

    /// - Parameter path: "-" for standard output.
    init(path: String, rotation: Rotation, clock: any WallClock) {
        self.path = path
        self.rotation = rotation
        self.clock = clock
    }

    /// Appends the lines. If the write fails, the file is truncated to its previous size.
    func append(_ lines: [UInt8]) throws {
        if self.path == "-" { return try Descriptor(duplicating: STDOUT_FILENO).writeAll(lines) }
        try self.handle.withLock { handle in
            var file = try handle.flatMap(self.present) ?? self.open()
            let limit = self.rotation.sizeBytesMax
            if limit > 0, file.sizeBytes > 0, file.sizeBytes + lines.count > limit { file = try self.rotate(file) }
            handle = file.handle
            do {
                try file.handle.writeAll(lines)
            } catch {
                // A disk that fills up in the middle of a line would spoil the next one, too.
                _ = ftruncate(file.handle.number, file.sizeBytes)
                throw error
            }
        }
    }

    /// Returns the open file if it is still the one at the path. Deleting the log thus frees space on a full disk.
    private func present(_ handle: Descriptor) -> Present? {
        var open = stat()
        guard fstat(handle.number, &open) == 0, let there = Files.identity(of: self.path),
            there == (UInt64(open.st_dev), UInt64(open.st_ino))
        else { return nil }
        return Present(handle: handle, status: open)
    }

    /// Opens the file. A new file is accessible only to its owner; an existing file keeps its mode.
    private func open() throws -> Present {
        try Files.makeDirectories(Files.parent(self.path), mode: 0o700)
        let handle: Descriptor
        do {
            handle = try Descriptor(path: self.path, [.writeOnly, .create, .append])
        } catch {
            throw AuditError(description: "open \(self.path): \(String(cString: strerror(error.errno)))")
        }
        var status = stat()
        fstat(handle.number, &status)
        self.prune()
        return Present(handle: handle, status: status)
    }

    /// Renames the file to a backup, and opens a new one with the same owner and mode.
    private func rotate(_ old: Present) throws -> Present {
        let backup = AuditLogName(self.path).rotated(at: self.clock.now())
        guard Files.kind(of: backup) == nil else { throw AuditError(description: "rotate to \(backup): file exists") }
        try Files.rename(self.path, to: backup)
        let new = try self.open()
        fchown(new.handle.number, old.status.st_uid, old.status.st_gid)
        fchmod(new.handle.number, old.status.st_mode & 0o777)
        return new
    }

    /// Deletes the rotated files that are too many or too old.
    private func prune() {
        let name = AuditLogName(self.path)
        let paths = ((try? Files.names(in: Files.parent(self.path))) ?? []).map { name.directory + $0 }
        let rotated = paths.compactMap { path in name.time(ofRotated: path).map { (path: path, time: $0) } }
        let oldest = AuditLogName.text(self.clock.now() - .seconds(86_400 * self.rotation.ageDaysMax))
        for (index, file) in rotated.sorted(by: { $0.time > $1.time }).enumerated() {
            let isTooMany = self.rotation.backupsMax > 0 && index >= self.rotation.backupsMax
            let isTooOld = self.rotation.ageDaysMax > 0 && file.time < oldest
            if isTooMany || isTooOld { try? Files.remove(file.path) }
        }
    }
}
