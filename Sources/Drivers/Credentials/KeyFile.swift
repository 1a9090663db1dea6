internal import Glibc
internal import Linux

/// Reads and writes key and certificate files. Writes are atomic, and the mode is set before the first byte.
package enum KeyFile {
    /// The largest file that `read` accepts.
    package static let sizeBytesMax = 4 << 20

    /// Atomically replaces the text of the file at `path`. Its owner, its mode and symlinks to it are kept, as with
    /// kubectl. A new file is readable by its owner only.
    package static func update(_ path: String, with text: String) throws(IdentityError) {
        guard let place = realpath(path, nil) else { return try Self.write(text, to: path, mode: 0o600) }
        defer { free(place) }
        let target = String(cString: place)
        var status = stat()
        guard stat(target, &status) == 0 else { throw Self.failure("read the owner of", target) }
        try Self.write(text, to: target, mode: status.st_mode & 0o7777, owner: (status.st_uid, status.st_gid))
    }

    /// Atomically replaces the file at `path` (temporary file, sync, rename). Creates missing directories (0755).
    /// - Parameter owner: nil for the user of this process.
    package static func write(
        _ text: String,
        to path: String,
        mode: UInt32,
        owner: (user: UInt32, group: UInt32)? = nil
    ) throws(IdentityError) {
        try Self.makeDirectory(Self.parent(of: path))
        let temporary = "\(path).\(getpid()).tmp"
        let descriptor = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, mode_t(mode))
        guard descriptor >= 0 else {
            guard errno == EACCES, let deputy = Deputy.current else { throw Self.failure("create", temporary) }
            do {
                try deputy.ask(.init(.replace, path, flags: 1, mode: mode, bytes: Array(text.utf8)))
                return
            } catch {
                throw Self.failure("write", path, errno: error.errno)
            }
        }
        do throws(IdentityError) {
            defer { close(descriptor) }
            // The mode given to open is cut by the umask; a key must have exactly what was asked for.
            guard fchmod(descriptor, mode_t(mode)) == 0 else { throw Self.failure("change mode of", temporary) }
            if let owner, fchown(descriptor, owner.user, owner.group) != 0 {
                throw Self.failure("change owner of", temporary)
            }
            try Self.writeAll(Array(text.utf8), to: descriptor, path: temporary)
            guard fsync(descriptor) == 0 else { throw Self.failure("sync", temporary) }
        } catch {
            unlink(temporary)
            throw error
        }
        guard rename(temporary, path) == 0 else {
            let error = Self.failure("rename", temporary)
            unlink(temporary)
            throw error
        }
    }

    /// The text of the file at `path`; nil when there is none.
    package static func read(_ path: String) throws(IdentityError) -> String? {
        let bytes: [UInt8]
        do {
            bytes = try Files.read(path, upTo: Self.sizeBytesMax)
        } catch {
            if error.isNotFound { return nil }
            guard error.errno == EFBIG else { throw Self.failure(error.call, path, errno: error.errno) }
            throw IdentityError(.file, "read \(path): larger than \(Self.sizeBytesMax) bytes")
        }
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw IdentityError(.file, "read \(path): not UTF-8 text")
        }
        return text
    }

    private static func writeAll(_ bytes: [UInt8], to descriptor: CInt, path: String) throws(IdentityError) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count < 0 {
                if errno == EINTR { continue }
                throw Self.failure("write", path)
            }
            rest = rest.dropFirst(count)
        }
    }

    static func parent(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    private static func makeDirectory(_ path: String) throws(IdentityError) {
        if mkdir(path, 0o755) == 0 || errno == EEXIST { return }
        guard errno == ENOENT, Self.parent(of: path) != path else { throw Self.failure("create directory", path) }
        try Self.makeDirectory(Self.parent(of: path))
        guard mkdir(path, 0o755) == 0 || errno == EEXIST else { throw Self.failure("create directory", path) }
    }

    private static func failure(_ operation: String, _ path: String, errno number: Int32 = errno) -> IdentityError {
        IdentityError(.file, "\(operation) \(path): \(String(cString: strerror(number)))")
    }
}
