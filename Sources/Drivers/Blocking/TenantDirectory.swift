internal import Core
internal import Glibc
package import Linux

/// A directory whose content a pod or an image has made. Apart from the import and unpacking of images, this is the
/// only way to open the files in such a place.
///
/// Whatever the tenant has put there, no path leads out of the directory, nothing but a regular file is opened, and
/// every read has a limit. A value exists only inside of `with`, so that its calls, which block, are off the
/// cooperative pool. Paths are relative to the directory.
package struct TenantDirectory {
    /// A path that names something else than a regular file.
    package struct IrregularFile: Error, CustomStringConvertible {
        let path: String
        /// True for the mark by which a layer of an image deletes a file: the character device 0:0.
        package let isWhiteout: Bool

        package var description: String { "\(self.path) is not a regular file" }
    }

    /// A regular file that is open. Its calls block.
    package struct File: Sendable {
        fileprivate let descriptor: Descriptor

        /// The current size in bytes.
        package func size() throws(SyscallError) -> Int64 { try self.descriptor.size() }

        /// Returns up to `count` bytes from `offset` on; none at the end of the file.
        package func read(at offset: Int64, upTo count: Int) throws -> [UInt8] {
            try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
                let result = pread(self.descriptor.number, buffer.baseAddress, count, off_t(offset))
                guard result >= 0 else { throw SyscallError(call: "pread", errno: Glibc.errno) }
                filled = result
            }
        }

        /// Writes all of the bytes, after those that were written before.
        package func write(_ bytes: UnsafeRawBufferPointer) throws(SyscallError) { try self.descriptor.writeAll(bytes) }

        /// True if both are the same file.
        package func isSame(as other: File) -> Bool {
            guard let own = Files.identity(of: self.descriptor), let theirs = Files.identity(of: other.descriptor)
            else {
                return false
            }
            return own == theirs
        }
    }

    private let path: String

    /// Runs `body` as `BlockingWork`, with a directory whose own path is trusted. It need not exist until it is used.
    package static func with<Value: Sendable>(
        _ path: String,
        _ body: @escaping @Sendable (TenantDirectory) throws -> Value
    ) async throws -> Value {
        try await BlockingWork.run { try body(TenantDirectory(path: path)) }
    }

    private func openRoot() throws(SyscallError) -> Descriptor {
        try Descriptor(path: self.path, [.pathOnly, .directory])
    }

    // MARK: Reading

    /// Opens a file for reading. Links are resolved as if the directory were the root.
    /// - Throws: `IrregularFile`, or a `SyscallError`.
    package func open(_ path: String) throws -> File {
        let place = try Descriptor(inRoot: try self.openRoot(), path: path, .pathOnly)
        return try Self.reopen(place, named: path, flags: .readOnly)
    }

    /// Returns all of a file.
    /// - Throws: as `open` does, and `EFBIG` if it has more than `limit` bytes.
    package func read(_ path: String, upTo limit: Int) throws -> [UInt8] {
        try Files.read(try self.open(path).descriptor, path, upTo: limit)
    }

    /// Opens the file behind an `O_PATH` descriptor. Merely opening a FIFO can block, and a device can act on it.
    private static func reopen(_ place: Descriptor, named path: String, flags: OpenFlags) throws -> File {
        defer { withExtendedLifetime(place) {} }
        let status = try place.status()
        let kind = status.st_mode & S_IFMT
        guard kind == S_IFREG else {
            throw IrregularFile(path: path, isWhiteout: kind == S_IFCHR && status.st_rdev == 0)
        }
        do throws(SyscallError) {
            // Without O_NONBLOCK, the holder of a lease could keep the call waiting.
            return File(descriptor: try Descriptor(path: place.procPath, flags.union(.nonblocking)))
        } catch {
            throw SyscallError(call: "open", object: path, errno: error.errno)
        }
    }

    // MARK: Writing

    // These follow no link at all. They also do without openat2(2), which a client's kernel may lack.

    /// Creates a directory and those above it, as far as they are missing.
    package func makeDirectories(_ path: String) throws(SyscallError) { _ = try self.descend(try Self.names(in: path)) }

    /// Opens a file for writing. It is created if it is missing, and so are the directories above it.
    /// - Parameter flags: `.truncate` or `.append`.
    /// - Throws: `IrregularFile`, or a `SyscallError`.
    package func create(_ path: String, flags: OpenFlags, mode: UInt32) throws -> File {
        var names = try Self.names(in: path)
        guard let name = names.popLast() else { throw IrregularFile(path: path, isWhiteout: false) }
        let parent = try self.descend(names)
        let flags = flags.union(.writeOnly)
        do throws(SyscallError) {
            return File(descriptor: try Descriptor(in: parent, name: name, [flags, .create, .exclusive], mode: mode))
        } catch {
            guard error.isExisting else { throw error }
        }
        return try Self.reopen(
            try Descriptor(in: parent, name: name, [.pathOnly, .noFollow]),
            named: path,
            flags: flags
        )
    }

    private static func names(in path: String) throws(SyscallError) -> [String] {
        let names = path.split(separator: "/").map(String.init)
        // The kernel would end a name at a NUL, and so could see `..` in a longer one.
        guard !names.contains(".."), !path.utf8.contains(0) else {
            throw SyscallError(call: "openat", object: path, errno: EXDEV)
        }
        return names
    }

    private func descend(_ names: [String]) throws(SyscallError) -> Descriptor {
        var directory = try self.openRoot()
        for name in names {
            guard mkdirat(directory.number, name, 0o755) == 0 || Glibc.errno == EEXIST else {
                throw SyscallError(call: "mkdirat", object: name, errno: Glibc.errno)
            }
            directory = try Descriptor(in: directory, name: name, [.pathOnly, .directory, .noFollow])
        }
        return directory
    }
}

@available(*, unavailable)
extension TenantDirectory: Sendable {}
