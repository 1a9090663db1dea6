internal import Glibc

/// A file's metadata from lstat(2).
package struct FileStatus: Hashable, Sendable {
    package var kind: Files.Kind
    /// The permission bits, set-user-id and the like included.
    package var permissions: UInt32
    package var user: UInt32
    package var group: UInt32
    package var size: Int64
    /// Seconds since the epoch.
    package var modifiedSeconds: Int

    /// Looks at a path, not following a final link.
    package init(_ path: String) throws(SyscallError) {
        var status = stat()
        guard lstat(path, &status) == 0 else {
            throw SyscallError(call: "lstat", object: path, errno: Glibc.errno)
        }
        self.init(status)
    }

    /// Looks at an open file.
    package init(of file: Descriptor) throws(SyscallError) {
        self.init(try file.status())
    }

    private init(_ status: stat) {
        switch status.st_mode & S_IFMT {
        case S_IFREG: self.kind = .file
        case S_IFDIR: self.kind = .directory
        case S_IFLNK: self.kind = .link
        default: self.kind = .other
        }
        self.permissions = status.st_mode & 0o7777
        self.user = status.st_uid
        self.group = status.st_gid
        self.size = Int64(status.st_size)
        self.modifiedSeconds = status.st_mtim.tv_sec
    }
}
