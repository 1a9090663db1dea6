internal import Linux

/// The room on a directory's disk, of which a part stays free for others: a fiftieth, at most a gigabyte.
struct DiskRoom {
    private static let reserveBytesMax: UInt64 = 1 << 30

    let directory: String
    var system: any SystemCalls = LinuxSystemCalls()

    /// Throws `exhausted`, saying how much is missing, unless so many bytes more fit.
    func check(bytes: Int64, for subject: String) throws {
        let disk = try self.system.usage(ofFileSystemAt: self.directory)
        let needed = min(disk.capacityBytes / 50, Self.reserveBytesMax) + UInt64(clamping: bytes)
        guard disk.availableBytes >= needed else {
            let missing = (needed - disk.availableBytes) >> 20 + 1
            throw RuntimeError(
                .exhausted,
                "no space left for \(subject): \(missing) MiB more are needed on the disk of \(self.directory)"
            )
        }
        // Some file systems have no fixed number of inodes, and say 0.
        guard disk.inodes == 0 || disk.inodesFree > disk.inodes / 50 else {
            throw RuntimeError(.exhausted, "no inodes left for \(subject) on the disk of \(self.directory)")
        }
    }

    /// A failed write in the words of whoever has to make room; any other error as it is.
    func explain(_ error: any Error) -> any Error {
        guard let failure = error as? SyscallError, failure.isForLackOfSpace else { return error }
        return RuntimeError(.exhausted, "no space left on the disk of \(self.directory)", cause: failure)
    }
}
