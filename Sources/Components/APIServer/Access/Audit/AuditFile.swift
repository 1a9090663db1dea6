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
        var (open, there) = (stat(), stat())
        guard fstat(handle.number, &open) == 0, stat(self.path, &there) == 0, open.st_ino == there.st_ino,
            open.st_dev == there.st_dev
        else { return nil }
        return Present(handle: handle, status: open)
    }

    /// Opens the file. A new file is accessible only to its owner; an existing file keeps its mode.
    private func open() throws -> Present {
        try Files.makeDirectories(Files.parent(self.path), mode: 0o700)
        let descriptor = Glibc.open(self.path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw AuditError(description: "open \(self.path): \(String(cString: strerror(errno)))")
        }
        var status = stat()
        fstat(descriptor, &status)
        self.prune()
        return Present(handle: Descriptor(takingOwnership: descriptor), status: status)
    }

    /// Renames the file to a backup, and opens a new one with the same owner and mode.
    private func rotate(_ old: Present) throws -> Present {
        let backup = self.backupPath()
        guard Files.kind(of: backup) == nil else { throw AuditError(description: "rotate to \(backup): file exists") }
        try Files.rename(self.path, to: backup)
        let new = try self.open()
        fchown(new.handle.number, old.status.st_uid, old.status.st_gid)
        fchmod(new.handle.number, old.status.st_mode & 0o777)
        return new
    }

    /// Returns the path of the next backup, as Kubernetes names it: `audit-2024-01-02T03-04-05.678.log` for
    /// `audit.log`.
    private func backupPath() -> String {
        let now = self.clock.now()
        let millis = String(Int(now.nanosecondOfSecond) / 1_000_000 + 1_000).dropFirst()
        let (stem, suffix) = self.name
        return "\(Files.parent(self.path))/\(stem)-\(Self.text(now)).\(millis)\(suffix)"
    }

    private static func text(_ time: Instant) -> String {
        String(TimeText.encode(seconds: time.secondsSinceEpoch).dropLast()).replacing(":", with: "-")
    }

    private var name: (stem: String, suffix: String) {
        let name = self.path.split(separator: "/").last ?? ""
        let dot = name.dropFirst().lastIndex(of: ".") ?? name.endIndex
        return (String(name[..<dot]), String(name[dot...]))
    }

    /// Deletes the backups that are too many or too old. Other files, such as `audit-policy.log`, are left alone.
    private func prune() {
        let directory = Files.parent(self.path)
        let (stem, suffix) = self.name
        let prefix = stem + "-"
        let names = (try? Files.names(in: directory)) ?? []
        let times = names.filter { $0.hasPrefix(prefix) && $0.hasSuffix(suffix) }
            .map { $0.dropFirst(prefix.count).dropLast(suffix.count) }
            .filter { String($0.map { $0.isWholeNumber ? "0" : $0 }) == "0000-00-00T00-00-00.000" }
        let oldest = Self.text(self.clock.now() - .seconds(86_400 * self.rotation.ageDaysMax))
        for (index, time) in times.sorted(by: >).enumerated() {
            let isTooMany = self.rotation.backupsMax > 0 && index >= self.rotation.backupsMax
            let isTooOld = self.rotation.ageDaysMax > 0 && time < oldest
            guard isTooMany || isTooOld else { continue }
            try? Files.remove("\(directory)/\(prefix)\(time)\(suffix)")
        }
    }
}
