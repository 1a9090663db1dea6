internal import Glibc

/// A directory that is created atomically: it is filled under a temporary name and then renamed.
///
/// The leftovers of a crash are removed the next time that the same directory is staged.
package final class StagedDirectory {
    /// The staging path to populate.
    package let path: String
    private let target: String
    private let lock: PosixDisk
    private var isPublished = false

    /// Begins an empty directory. Throws `.locked` while another process stages the same one.
    package init(for target: String) throws(StorageError) {
        let trimmed = target.count > 1 && target.hasSuffix("/") ? String(target.dropLast()) : target
        self.target = trimmed
        self.path = trimmed + ".part"
        self.lock = try PosixDisk(path: self.path)
        try self.lock.lock()
        try Self.empty(self.path)
    }

    deinit {
        if !self.isPublished {
            try? Self.empty(self.path)
            rmdir(self.path)
        }
    }

    /// True if the target path is occupied by a file or a non-empty directory.
    package static func isTaken(_ target: String) -> Bool {
        guard access(target, F_OK) == 0 else { return false }
        // rmdir would tell as well, but would also remove it.
        guard let stream = opendir(target) else { return true }
        defer { closedir(stream) }
        var count = 0
        while count < 3, readdir(stream) != nil { count += 1 }
        return count > 2
    }

    /// Durably renames the directory to its target. No file in it may still be open for writing.
    package func publish() throws(StorageError) {
        try self.lock.sync()
        guard rename(self.path, self.target) == 0 else {
            throw StorageError(.inputOutput, "rename \(self.path) to \(self.target)", errno: errno)
        }
        self.isPublished = true
        let parent = self.target.lastIndex(of: "/").map { String(self.target[..<$0]) } ?? "."
        try PosixDisk(path: parent.isEmpty ? "/" : parent).sync()
    }

    private static func empty(_ path: String) throws(StorageError) {
        let disk = try PosixDisk(path: path)
        for name in try disk.names() {
            let full = "\(path)/\(name)"
            var status = stat()
            guard lstat(full, &status) == 0 else { throw StorageError(.inputOutput, "examine \(full)", errno: errno) }
            guard status.st_mode & S_IFMT == S_IFDIR else {
                try disk.remove(name)
                continue
            }
            try Self.empty(full)
            guard rmdir(full) == 0 else { throw StorageError(.inputOutput, "remove \(full)", errno: errno) }
        }
    }
}
