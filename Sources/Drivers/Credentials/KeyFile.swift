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
        do throws(SyscallError) {
            try Files.makeDirectories(Files.parent(path))
            try Self.replace(path, with: Array(text.utf8), mode: mode, owner: owner)
        } catch {
            throw Self.failure(error.call, path, errno: error.errno)
        }
    }

    /// Unlike `Files.replace`, it sets the exact mode and the owner.
    private static func replace(
        _ path: String,
        with bytes: [UInt8],
        mode: UInt32,
        owner: (user: UInt32, group: UInt32)?
    ) throws(SyscallError) {
        let temporary = "\(path).\(getpid()).tmp"
        let number = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, mode_t(mode))
        guard number >= 0 else {
            guard errno == EACCES, PrivilegedHelper.current != nil else {
                throw SyscallError(call: "create", errno: errno)
            }
            // That is refused as well, and then asks the privileged helper.
            return try Files.replace(path, with: bytes, mode: mode)
        }
        let file = Descriptor(takingOwnership: number)
        do throws(SyscallError) {
            guard fchmod(number, mode_t(mode)) == 0 else { throw SyscallError(call: "change mode of", errno: errno) }
            if let owner, fchown(number, owner.user, owner.group) != 0 {
                throw SyscallError(call: "change owner of", errno: errno)
            }
            try file.writeAll(bytes)
            try file.sync()
            try Files.rename(temporary, to: path)
        } catch {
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

    private static func failure(_ operation: String, _ path: String, errno number: Int32 = errno) -> IdentityError {
        IdentityError(.file, "\(operation) \(path): \(String(cString: strerror(number)))")
    }
}
