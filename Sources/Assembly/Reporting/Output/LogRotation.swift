internal import Core
package import Glibc
package import Linux

/// Limits the size of a node's log file. When the log is too large, the supervisor renames it to
/// `martlet.log.1`, replacing any earlier one, and the other processes switch to the new file.
package struct LogRotation: Sendable {
    package static let mode: mode_t = 0o640
    package static let interval = Duration.seconds(5)

    package let path: String
    /// The size at which the log is rotated, which is the kubelet's default for container logs.
    package var sizeBytesMax: Int64
    /// The descriptors through which the process writes its log.
    package var outputs: [Int32]

    package init(path: String, sizeBytesMax: Int64 = 10 << 20, outputs: [Int32] = [STDOUT_FILENO, STDERR_FILENO]) {
        self.path = path
        self.sizeBytesMax = sizeBytesMax
        self.outputs = outputs
    }

    /// True if the process writes to the log's current file.
    package var isInUse: Bool { self.outputSize(at: self.path) != nil }

    /// Opens the log's current file for writing. The file and its directory are created if they are missing.
    package func open() throws -> Descriptor {
        try Files.makeDirectories(Files.parent(self.path), mode: 0o750)
        return try Descriptor(path: self.path, [.writeOnly, .create, .append], mode: Self.mode)
    }

    /// Follows the rotations of another process until cancelled.
    package func follow(clock: any WallClock) async throws {
        while true {
            try await clock.tick(every: Self.interval)
            // Errors such as a full disk are ignored, because the next tick tries again.
            try? self.reopenIfRotated()
        }
    }

    /// Rotates the log if it is too large. Does nothing if the process writes its output elsewhere.
    package func rotateIfLarge() throws {
        if self.outputSize(at: self.path) ?? 0 > self.sizeBytesMax { try Files.rename(self.path, to: self.path + ".1") }
        try self.reopenIfRotated()
    }

    /// Switches to the new file if the one that this process writes to has been rotated.
    package func reopenIfRotated() throws {
        guard self.outputSize(at: self.path + ".1") != nil else { return }
        let fresh = try self.open()
        for output in self.outputs {
            // dup2 clears close-on-exec.
            let flags = fcntl(output, F_GETFD)
            _ = dup2(fresh.number, output)
            _ = fcntl(output, F_SETFD, flags)
        }
    }

    /// The size of the file that the process writes to; nil unless that file is at `path`.
    private func outputSize(at path: String) -> Int64? {
        var status = stat()
        guard let output = self.outputs.first, fstat(output, &status) == 0, let log = Files.identity(of: path),
            log == (UInt64(status.st_dev), UInt64(status.st_ino))
        else { return nil }
        return Int64(status.st_size)
    }
}
