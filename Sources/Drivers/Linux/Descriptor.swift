internal import CLinux
package import Glibc

/// An open file descriptor that is closed when the last reference is released.
///
/// It holds only the number, so threads may share it. Concurrent reads and writes have the kernel's semantics.
package final class Descriptor: Sendable {
    /// The number, valid as long as this object lives.
    package let number: Int32

    /// Takes over an open descriptor.
    package init(takingOwnership number: Int32) {
        precondition(number >= 0, "a descriptor is not negative")
        self.number = number
    }

    deinit {
        // Linux frees the number whatever close(2) returns; a retry could close somebody else's.
        _ = Glibc.close(self.number)
    }

    /// open(2), always close-on-exec.
    package convenience init(
        path: String,
        _ flags: OpenFlags,
        mode: UInt32 = 0o600
    ) throws(SyscallError) {
        let number = retried { Glibc.open(path, flags.rawValue | O_CLOEXEC, mode) }
        guard number >= 0 else {
            let error = SyscallError(call: "open", object: path, errno: Glibc.errno)
            let file = try error.appeal(forFile: .init(.open, path, flags: flags.rawValue, mode: mode))
            defer { withExtendedLifetime(file) {} }
            try self.init(duplicating: file.number)
            return
        }
        self.init(takingOwnership: number)
    }

    /// openat(2), always close-on-exec.
    package convenience init(
        in directory: Descriptor,
        name: String,
        _ flags: OpenFlags,
        mode: UInt32 = 0o600
    ) throws(SyscallError) {
        let number = retried { Glibc.openat(directory.number, name, flags.rawValue | O_CLOEXEC, mode) }
        guard number >= 0 else { throw SyscallError(call: "openat", object: name, errno: Glibc.errno) }
        self.init(takingOwnership: number)
    }

    /// Opens a path below a directory that neither `..`, a leading slash nor a symbolic link can leave (openat2(2)).
    package convenience init(
        inRoot root: Descriptor,
        path: String,
        _ flags: OpenFlags,
        mode: UInt32 = 0
    ) throws(SyscallError) {
        let number = martlet_open_in_root(root.number, path, flags.rawValue, mode)
        self.init(takingOwnership: try checked(number, call: "openat2", object: path))
    }

    /// Reads the available bytes into the buffer and returns their number, or 0 at EOF.
    package func read(into buffer: UnsafeMutableRawBufferPointer) throws(SyscallError) -> Int {
        let count = retried { Glibc.read(self.number, buffer.baseAddress, buffer.count) }
        guard count >= 0 else { throw SyscallError(call: "read", errno: Glibc.errno) }
        return count
    }

    /// Reads `count` bytes from a blocking descriptor, and fewer only where its content ends.
    package func read(upTo count: Int) throws -> [UInt8] {
        try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                let more = try self.read(into: .init(UnsafeMutableBufferPointer(rebasing: buffer[filled..<count])))
                guard more > 0 else { return }
                filled += more
            }
        }
    }

    /// Writes once and returns the number of bytes written, which may be less than all.
    package func write(_ buffer: UnsafeRawBufferPointer) throws(SyscallError) -> Int {
        let count = retried { Glibc.write(self.number, buffer.baseAddress, buffer.count) }
        guard count >= 0 else { throw SyscallError(call: "write", errno: Glibc.errno) }
        return count
    }

    /// Writes once and returns the number of bytes written, which may be less than all.
    package func write(_ bytes: ArraySlice<UInt8>) throws(SyscallError) -> Int {
        var outcome: Result<Int, SyscallError> = .success(0)
        bytes.withUnsafeBytes { buffer in
            do throws(SyscallError) { outcome = .success(try self.write(buffer)) } catch { outcome = .failure(error) }
        }
        return try outcome.get()
    }

    /// Takes bytes off the end of a file.
    package func shorten(by count: Int) throws(SyscallError) {
        guard ftruncate(self.number, Int(try self.size()) - count) == 0 else {
            throw SyscallError(call: "ftruncate", errno: Glibc.errno)
        }
    }

    /// Writes all of the bytes. The descriptor must be blocking.
    package func writeAll(_ buffer: UnsafeRawBufferPointer) throws(SyscallError) {
        var rest = buffer
        while !rest.isEmpty {
            let count = try self.write(rest)
            rest = UnsafeRawBufferPointer(rebasing: rest[count...])
        }
    }

    /// Writes all of the bytes. The descriptor must be blocking.
    package func writeAll(_ bytes: [UInt8]) throws(SyscallError) {
        var failure: SyscallError?
        bytes.withUnsafeBytes { buffer in
            do throws(SyscallError) { try self.writeAll(buffer) } catch { failure = error }
        }
        if let failure { throw failure }
    }

    /// Sets or clears `O_NONBLOCK`.
    package func setNonblocking(_ on: Bool) throws(SyscallError) {
        try checked(martlet_set_nonblocking(self.number, on ? 1 : 0), call: "fcntl")
    }

    /// Makes its data durable.
    package func sync() throws(SyscallError) {
        guard retried({ fsync(self.number) }) == 0 else { throw SyscallError(call: "fsync", errno: Glibc.errno) }
    }

    /// Starts writeback of the data written so far without waiting, so that a later sync is faster.
    package func startWriteback() { martlet_start_writeback(self.number) }

    /// Makes everything written to its file system durable (syncfs(2)).
    package func syncFileSystem() throws(SyscallError) {
        try checked(martlet_sync_filesystem(self.number), call: "syncfs")
    }

    /// Takes the file's exclusive lock without waiting; false when another process has it.
    package func lock() throws(SyscallError) -> Bool {
        let result = martlet_lock(self.number)
        if result == -EWOULDBLOCK { return false }
        try checked(result, call: "flock")
        return true
    }

    /// Waits for the file's exclusive or shared lock and takes it.
    package func lockWaiting(shared: Bool = false) throws(SyscallError) {
        guard retried({ flock(self.number, shared ? LOCK_SH : LOCK_EX) }) == 0 else {
            throw SyscallError(call: "flock", errno: Glibc.errno)
        }
    }

    /// Waits for the file's exclusive lock, and keeps the file open while `body` runs.
    package func whileLocked<Result>(_ body: () throws -> Result) throws -> Result {
        try self.lockWaiting()
        return try withExtendedLifetime(self, body)
    }

    /// False if this file was removed or replaced since it was opened, as by the former holder of its lock.
    package func isStill(at path: String) -> Bool { Files.identity(of: self)?.inode == Files.identity(of: path)?.inode }

    /// Another descriptor of the same open file.
    package convenience init(duplicating number: Int32) throws(SyscallError) {
        let copy = retried { fcntl(number, F_DUPFD_CLOEXEC, 3) }
        guard copy >= 0 else { throw SyscallError(call: "fcntl", errno: Glibc.errno) }
        self.init(takingOwnership: copy)
    }

    /// Returns a duplicate descriptor that the caller must close, for libraries that take ownership of descriptors.
    package func duplicate() throws(SyscallError) -> Int32 {
        let number = retried { fcntl(self.number, F_DUPFD_CLOEXEC, 3) }
        guard number >= 0 else { throw SyscallError(call: "fcntl", errno: Glibc.errno) }
        return number
    }

    /// The size of a regular file.
    package func size() throws(SyscallError) -> Int64 { Int64(try self.status().st_size) }

    /// fstat(2).
    package func status() throws(SyscallError) -> stat {
        var status = stat()
        guard fstat(self.number, &status) == 0 else {
            throw SyscallError(call: "fstat", object: self.path ?? "", errno: Glibc.errno)
        }
        return status
    }

    /// A path that leads to the file, whatever has become of its name. It is valid for as long as this object lives.
    package var procPath: String { "/proc/self/fd/\(self.number)" }

    /// The file's current path, according to the kernel.
    package var path: String? { Files.linkTarget(self.procPath) }

    /// The two ends of a new pipe.
    package static func pipe() throws(SyscallError) -> (reading: Descriptor, writing: Descriptor) {
        var ends: (Int32, Int32) = (-1, -1)
        let result = withUnsafeMutablePointer(to: &ends) { pair in
            pair.withMemoryRebound(to: Int32.self, capacity: 2) { martlet_pipe($0) }
        }
        try checked(result, call: "pipe2")
        return (Descriptor(takingOwnership: ends.0), Descriptor(takingOwnership: ends.1))
    }

    /// Reads exactly `count` bytes of a regular file from `offset` on (`pread`); fails with `EIO` where it ends before.
    package func read(at offset: Int64, count: Int) throws(SyscallError) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: count)
        let read = pread(self.number, &bytes, count, off_t(offset))
        guard read != count else { return bytes }
        let code = read < 0 ? errno : EIO
        throw SyscallError(call: "pread", object: self.path ?? "", errno: code)
    }
}

/// Repeats a call that a signal interrupted.
func retried<Result: SignedInteger>(_ call: () -> Result) -> Result {
    while true {
        let result = call()
        if result >= 0 || Glibc.errno != EINTR { return result }
    }
}
