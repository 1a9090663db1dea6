internal import Glibc

/// A fingerprint of a file's metadata. It changes when the file is written or replaced, and needs no read of the file.
package struct FileVersion: Hashable, Sendable {
    private let device: UInt64
    private let inode: UInt64
    private let size: Int64
    /// The seconds of the status change time (ctime), which, unlike the modification time, no program can set.
    private let seconds: Int
    private let nanoseconds: Int

    /// Looks at a path, following links; nil where there is no file.
    package init?(of path: String) {
        guard let status = try? Files.status(of: path) else { return nil }
        self.device = UInt64(status.st_dev)
        self.inode = UInt64(status.st_ino)
        self.size = Int64(status.st_size)
        self.seconds = status.st_ctim.tv_sec
        self.nanoseconds = status.st_ctim.tv_nsec
    }
}
