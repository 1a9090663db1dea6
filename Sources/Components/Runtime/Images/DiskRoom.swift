internal import Linux

/// Checks the free space on a directory's disk, keeping 2% of it (at most 1 GiB) free for others.
struct DiskRoom {
    private static let reserveBytesMax: UInt64 = 1 << 30

    let directory: String
    /// The directory's path in error messages, if this process has it at another.
    var name: String?
    var system: any SystemCalls = LinuxSystemCalls()

    private var disk: String { "the disk of \(self.name ?? self.directory)" }

    /// Throws `exhausted`, saying how much is missing, unless `bytes` more bytes fit.
    func check(bytes: Int64, for subject: String) throws {
        let disk = try self.system.usage(ofFileSystemAt: self.directory)
        let needed = min(disk.capacityBytes / 50, Self.reserveBytesMax) + UInt64(clamping: bytes)
        guard disk.availableBytes >= needed else {
            let missing = (needed - disk.availableBytes) >> 20 + 1
            throw RuntimeError(
                .exhausted,
                "no space left for \(subject): \(missing) MiB more are needed on \(self.disk)"
            )
        }
        // Some file systems have no fixed number of inodes, and say 0.
        guard disk.inodes == 0 || disk.inodesFree > disk.inodes / 50 else {
            throw RuntimeError(.exhausted, "no inodes left for \(subject) on \(self.disk)")
        }
    }

    /// Turns an out-of-space error into one that names the disk; returns any other error unchanged.
    func explain(_ error: any Error) -> any Error {
        guard let failure = error as? SyscallError, failure.isForLackOfSpace else { return error }
        return RuntimeError(.exhausted, "no space left on \(self.disk)", cause: failure)
    }
}
