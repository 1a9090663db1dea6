internal import CLinux
internal import Glibc

/// A file of the real file system.
final class PosixFile: DiskFile {
    private let descriptor: Int32
    private let path: String

    init(takingOwnershipOf descriptor: Int32, path: String) {
        self.descriptor = descriptor
        self.path = path
    }

    deinit {
        close(self.descriptor)
    }

    func size() throws(StorageError) -> Int {
        var status = stat()
        guard fstat(self.descriptor, &status) == 0 else { throw self.failure("examine") }
        return Int(status.st_size)
    }

    func read(at offset: Int, count: Int) throws(StorageError) -> [UInt8] {
        var failed = false
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
            while initialized < count, let base = buffer.baseAddress {
                let result = pread(
                    self.descriptor,
                    base + initialized,
                    count - initialized,
                    off_t(offset + initialized)
                )
                if result < 0 && errno == EINTR { continue }
                failed = result < 0
                guard result > 0 else { return }
                initialized += result
            }
        }
        if failed { throw self.failure("read") }
        return bytes
    }

    func write(_ bytes: [UInt8], at offset: Int) throws(StorageError) {
        var written = 0
        while written < bytes.count {
            let result = bytes.withUnsafeBytes { buffer -> Int in
                guard let base = buffer.baseAddress else { return 0 }
                return pwrite(self.descriptor, base + written, bytes.count - written, off_t(offset + written))
            }
            if result < 0 && errno == EINTR { continue }
            guard result > 0 else { throw self.failure("write") }
            written += result
        }
    }

    func allocate(_ size: Int) throws(StorageError) {
        // Check the free space first: a failing fallocate would briefly take all of it from other writers.
        var system = statvfs()
        let missing = size - (try self.size())
        if fstatvfs(self.descriptor, &system) == 0, Int(system.f_bfree) * Int(system.f_frsize) < missing {
            throw self.failure("allocate", ENOSPC)
        }
        let result = posix_fallocate(self.descriptor, 0, off_t(size))
        guard result == 0 else { throw self.failure("allocate", result) }
    }

    func sync() throws(StorageError) {
        // Any failure is an I/O error: the data may be lost even if the next sync succeeds.
        guard fdatasync(self.descriptor) == 0 else {
            throw StorageError(.inputOutput, "sync \(self.path)", errno: errno)
        }
    }

    var isRemoved: Bool { Self.isRemoved(self.descriptor, from: self.path) }

    /// True if an open file has no name left. One whose disk was unmounted keeps its name there.
    static func isRemoved(_ descriptor: Int32, from path: String) -> Bool {
        var opened = stat()
        guard martlet_has_links(descriptor) == 0, fstat(descriptor, &opened) == 0 else { return false }
        // A file system that does not count links may report none for a file that is in its place.
        var named = stat()
        return stat(path, &named) != 0 || named.st_ino != opened.st_ino
    }

    private func failure(_ call: String, _ number: Int32 = errno) -> StorageError {
        .refused("\(call) \(self.path)", number)
    }
}
