internal import Glibc

/// Tells one content of a file from the next without reading it: differs once the file was written or replaced.
package struct FileVersion: Hashable, Sendable {
    private let device: UInt64
    private let inode: UInt64
    private let size: Int64
    /// Of the last change of status, which unlike that of modification no program can set.
    private let seconds: Int
    private let nanoseconds: Int

    /// Looks at a path, following links; nil where there is no file.
    package init?(of path: String) {
        var status = stat()
        guard stat(path, &status) == 0 else { return nil }
        self.device = UInt64(status.st_dev)
        self.inode = UInt64(status.st_ino)
        self.size = Int64(status.st_size)
        self.seconds = status.st_ctim.tv_sec
        self.nanoseconds = status.st_ctim.tv_nsec
    }
}
