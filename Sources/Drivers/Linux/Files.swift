internal import CLinux
internal import Glibc

/// Small whole-file operations, blocking.
package enum Files {
    /// The directory that every new ext4 file system has in its root.
    package static let lostAndFound = "lost+found"

    /// The file type of a path, without following a final symlink.
    package enum Kind: Sendable {
        case file, directory, link, other
    }

    /// All of a file's bytes. Sizes of pseudo files are not known beforehand, so it reads to the end.
    package static func read(_ path: String, upTo limit: Int = 64 << 20) throws(SyscallError) -> [UInt8] {
        try Self.read(try Descriptor(path: path, .readOnly), path, upTo: limit)
    }

    /// Reads an open file to its end. `path` is used only in errors.
    package static func read(
        _ file: Descriptor,
        _ path: String,
        upTo limit: Int = 64 << 20
    ) throws(SyscallError) -> [UInt8] {
        var bytes: [UInt8] = []
        let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 16 << 10, alignment: 16)
        defer { chunk.deallocate() }
        while true {
            let count = try file.read(into: chunk)
            if count == 0 { return bytes }
            guard bytes.count + count <= limit else { throw SyscallError(call: "read", object: path, errno: EFBIG) }
            bytes.append(contentsOf: chunk[..<count])
        }
    }

    /// A file's text without the final newline; nil when it cannot be read.
    package static func line(_ path: String) -> String? {
        guard let bytes = try? Self.read(path) else { return nil }
        let end = bytes.last == UInt8(ascii: "\n") ? bytes.dropLast() : bytes[...]
        return String(decoding: end, as: UTF8.self)
    }

    /// Writes over or creates a file, in place.
    package static func write(_ bytes: [UInt8], to path: String, mode: UInt32 = 0o644) throws(SyscallError) {
        let file = try Descriptor(path: path, [.writeOnly, .create, .truncate], mode: mode)
        try file.writeAll(bytes)
    }

    /// Replaces a file atomically: a reader sees either the old or the new content, even after a crash. With `durable`,
    /// the result also survives a power loss. Writers of the same path do not disturb each other.
    ///
    /// The bytes go only into a file that this call has made, so the directory may belong to another user: no link that
    /// was planted there is followed, and no file of another user is written to or waited for.
    package static func replace(
        _ path: String,
        with bytes: [UInt8],
        mode: UInt32 = 0o600,
        durable: Bool = true
    ) throws(SyscallError) {
        var temporary = path + ".new"
        var takenNames = 0
        var file: Descriptor
        while true {
            Self.removeAbandoned(temporary)
            let number = retried { open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode) }
            if number >= 0 {
                file = Descriptor(takingOwnership: number)
                // Before it is locked, another writer may take the file for an abandoned one. A file system without
                // locks must still be written to.
                let isTaken = flock(number, LOCK_EX | LOCK_NB) != 0 && Glibc.errno == EWOULDBLOCK
                if !isTaken, file.isStill(at: temporary) { break }
            } else if case let code = Glibc.errno, code != EEXIST || Self.kind(of: temporary) == .directory {
                let error = SyscallError(call: "open", object: temporary, errno: code == EEXIST ? EISDIR : code)
                try error.appeal(.init(.replace, path, flags: durable ? 1 : 0, mode: mode, bytes: bytes))
                return
            }
            // All writers try the same names in the same order, so that each finds what a killed one has left.
            takenNames += 1
            temporary = "\(path).\(takenNames).new"
        }
        defer { withExtendedLifetime(file) {} }
        do throws(SyscallError) {
            try file.writeAll(bytes)
            if durable { try file.sync() }
            try Self.rename(temporary, to: path)
        } catch {
            // On a full disk, the partial file would keep others from writing.
            try? Self.remove(temporary)
            throw error
        }
        if durable { try Descriptor(path: Self.parent(path), [.readOnly, .directory]).sync() }
    }

    /// Waits for the writer of a temporary file of this user, and removes the file if that writer was killed.
    private static func removeAbandoned(_ temporary: String) {
        guard (try? FileStatus(temporary))?.kind == .file else { return }
        let number = retried { open(temporary, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC) }
        guard number >= 0 else { return }
        let file = Descriptor(takingOwnership: number)
        defer { withExtendedLifetime(file) {} }
        guard (try? FileStatus(of: file))?.user == geteuid(), (try? file.lockWaiting()) != nil else { return }
        // A writer that has finished has renamed or removed the file.
        if file.isStill(at: temporary) { unlink(temporary) }
    }

    /// Atomically creates or replaces a symbolic link.
    package static func replaceLink(_ path: String, with target: String) throws(SyscallError) {
        let temporary = path + ".new"
        try Self.remove(temporary)
        guard symlink(target, temporary) == 0 else {
            throw SyscallError(call: "symlink", object: temporary, errno: Glibc.errno)
        }
        try Self.rename(temporary, to: path)
    }

    /// rename(2).
    package static func rename(_ path: String, to target: String) throws(SyscallError) {
        guard Glibc.rename(path, target) != 0 else { return }
        try SyscallError(call: "rename", object: path, errno: Glibc.errno)
            .appeal(.init(.rename, path, bytes: Array(target.utf8)))
    }

    /// Makes a directory and those above it; one that exists is left alone.
    package static func makeDirectories(_ path: String, mode: UInt32 = 0o755) throws(SyscallError) {
        if mkdir(path, mode) == 0 || Glibc.errno == EEXIST { return }
        let parent = Self.parent(path)
        guard Glibc.errno == ENOENT, parent != path else {
            try SyscallError(call: "mkdir", object: path, errno: Glibc.errno)
                .appeal(.init(.makeDirectories, path, mode: mode))
            return
        }
        try Self.makeDirectories(parent, mode: mode)
        if mkdir(path, mode) == 0 || Glibc.errno == EEXIST { return }
        throw SyscallError(call: "mkdir", object: path, errno: Glibc.errno)
    }

    /// Creates a directory as `makeDirectories` does, then sets exactly this mode, whatever the umask or an existing
    /// directory's mode is.
    package static func makeRestricted(_ path: String, mode: UInt32 = 0o700) throws(SyscallError) {
        try Self.makeDirectories(path, mode: mode)
        try Self.setMode(path, mode)
    }

    /// The names in a directory, sorted, without `.` and `..`.
    package static func names(in directory: String) throws(SyscallError) -> [String] {
        try FileName.all(in: directory).map(\.text).sorted()
    }

    /// The same for a directory that may be missing, which then has no names.
    package static func names(inOptional directory: String) throws(SyscallError) -> [String] {
        do {
            return try Self.names(in: directory)
        } catch {
            guard error.isNotFound || error.errno == ENOTDIR else { throw error }
            return []
        }
    }

    /// Returns the sorted names of a directory's subdirectories. Links to directories are left out.
    package static func subdirectories(of directory: String) throws(SyscallError) -> [String] {
        // Most file systems tell the type in the listing, which spares an lstat for each of a cgroup's many files.
        let candidates = try FileName.all(in: directory) { $0 == DT_DIR || $0 == DT_UNKNOWN }
        return candidates.map(\.text).filter { Self.kind(of: "\(directory)/\($0)") == .directory }.sorted()
    }

    /// The file type of a path; nil if it does not exist.
    package static func kind(of path: String) -> Kind? {
        guard let status = try? Self.status(of: path, flags: AT_SYMLINK_NOFOLLOW) else { return nil }
        switch status.st_mode & S_IFMT {
        case S_IFREG: return .file
        case S_IFDIR: return .directory
        case S_IFLNK: return .link
        default: return .other
        }
    }

    /// True if the path exists, following symlinks.
    package static func exists(_ path: String) -> Bool { (try? Self.status(of: path)) != nil }

    /// fstatat(2).
    static func status(of path: String, flags: Int32 = 0) throws(SyscallError) -> stat {
        var status = stat()
        guard fstatat(AT_FDCWD, path, &status, flags) != 0 else { return status }
        let error = SyscallError(call: "stat", object: path, errno: Glibc.errno)
        let bytes = try error.appeal(.init(.status, path, flags: flags)).bytes
        withUnsafeMutableBytes(of: &status) { $0.copyBytes(from: bytes.prefix($0.count)) }
        return status
    }

    /// The bytes of a `struct stat`, with which a privileged helper answers `PrivilegedHelper.Action.status`.
    package static func statusBytes(of path: String, flags: Int32) throws(SyscallError) -> [UInt8] {
        withUnsafeBytes(of: try Self.status(of: path, flags: flags & AT_SYMLINK_NOFOLLOW)) { Array($0) }
    }

    /// Device and inode, which name a file as long as it is open or linked.
    package static func identity(of path: String) -> (device: UInt64, inode: UInt64)? {
        guard let status = try? Self.status(of: path) else { return nil }
        return (UInt64(status.st_dev), UInt64(status.st_ino))
    }

    /// Device and inode of an open file.
    package static func identity(of file: Descriptor) -> (device: UInt64, inode: UInt64)? {
        var status = stat()
        guard fstat(file.number, &status) == 0 else { return nil }
        return (UInt64(status.st_dev), UInt64(status.st_ino))
    }

    /// The time at which a file was made, in nanoseconds since the epoch; nil if its file system does not tell.
    package static func birthNanoseconds(of path: String) -> UInt64? {
        var nanoseconds: UInt64 = 0
        return martlet_birth_time(path, &nanoseconds) == 0 ? nanoseconds : nil
    }

    /// The target of a symlink; nil if the path is not one.
    package static func linkTarget(_ path: String) -> String? {
        withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(PATH_MAX)) { buffer -> String? in
            guard let start = buffer.baseAddress else { return nil }
            let count = readlink(path, start, buffer.count)
            guard count >= 0 else { return nil }
            return String(decoding: UnsafeRawBufferPointer(buffer)[..<count], as: UTF8.self)
        }
    }

    /// unlink(2); a name that is gone is no error.
    package static func remove(_ path: String) throws(SyscallError) {
        guard unlink(path) != 0, Glibc.errno != ENOENT else { return }
        try SyscallError(call: "unlink", object: path, errno: Glibc.errno).appeal(.init(.remove, path))
    }

    /// rmdir(2); a directory that is gone is no error.
    package static func removeDirectory(_ path: String) throws(SyscallError) {
        guard rmdir(path) != 0, Glibc.errno != ENOENT else { return }
        throw SyscallError(call: "rmdir", object: path, errno: Glibc.errno)
    }

    /// Makes a named pipe; one that exists is left alone.
    package static func makeFIFO(_ path: String, mode: UInt32 = 0o600) throws(SyscallError) {
        guard mkfifo(path, mode) != 0, Glibc.errno != EEXIST else { return }
        throw SyscallError(call: "mkfifo", object: path, errno: Glibc.errno)
    }

    /// chown(2), not following links.
    package static func setOwner(_ path: String, user: UInt32, group: UInt32) throws(SyscallError) {
        guard lchown(path, user, group) != 0 else { return }
        throw SyscallError(call: "lchown", object: path, errno: Glibc.errno)
    }

    /// Sets the mode with chmod(2), which, unlike mkdir(2) and open(2), does not apply the umask.
    package static func setMode(_ path: String, _ mode: UInt32) throws(SyscallError) {
        guard chmod(path, mode) != 0 else { return }
        throw SyscallError(call: "chmod", object: path, errno: Glibc.errno)
    }

    /// Returns a path without symbolic links; nil if there is no such file.
    package static func realPath(_ path: String) -> String? { (try? Descriptor(path: path, .pathOnly))?.path }

    /// Returns a path that leads to the same place from any working directory.
    package static func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : "\(CurrentProcess.directory ?? "")/\(path)"
    }

    /// Returns an absolute path if it exists, and else the nearest directory above it that does.
    package static func nearestExisting(_ path: String) -> String {
        Self.exists(path) || path == Self.parent(path) ? path : Self.nearestExisting(Self.parent(path))
    }

    /// Everything before the last slash.
    package static func parent(_ path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }
}
