internal import Glibc
package import Linux
internal import Synchronization

/// Zeroed memory that a process shares with those that it forks afterwards. Pages cost nothing until they are used.
package final class SharedMemory: Sendable {
    // SAFETY: The address is constant. Each user of the memory documents how it orders its accesses.
    package nonisolated(unsafe) let start: UnsafeMutableRawPointer
    private let sizeBytes: Int

    package init(sizeBytes: Int) throws(SyscallError) {
        guard let start = mmap(nil, sizeBytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0),
            start != MAP_FAILED
        else { throw SyscallError(call: "mmap", errno: errno) }
        self.start = start
        self.sizeBytes = sizeBytes
    }

    deinit { munmap(self.start, self.sizeBytes) }

    /// Replaces the memory with private zeros, for this process and those that it forks afterwards.
    func detach() throws(SyscallError) {
        let flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED
        guard mmap(self.start, self.sizeBytes, PROT_READ | PROT_WRITE, flags, -1, 0) == MAP_FAILED else { return }
        throw SyscallError(call: "mmap", errno: errno)
    }
}

/// A list of texts that one process writes and others read. Nobody ever waits for another process, which may be
/// stopped or killed at any moment: the writer fills the half that is not in use, and then switches over to it.
///
///     | number of writes: 8 bytes | half 0 | half 1 |      half: | length: 8 bytes | texts, each ended by NUL |
package final class SharedTexts: Sendable {
    private static let halfBytes = 1 << 20
    private static let wordBytes = 8

    private let memory: SharedMemory
    /// Orders the threads of the writing process.
    private let writing = Mutex(())

    init() throws(SyscallError) {
        self.memory = try SharedMemory(sizeBytes: Self.wordBytes + 2 * Self.halfBytes)
    }

    /// Ends this process's access to the list.
    func detach() throws(SyscallError) { try self.memory.detach() }

    /// The number of writes so far.
    var writeCount: Int { self.version.pointee.load(ordering: .acquiring) }

    /// The list that was written last; empty before the first.
    package func read() -> [String] {
        while true {
            let version = self.version.pointee.load(ordering: .acquiring)
            let half = self.half(version)
            let length = min(max(0, half.load(as: Int.self)), Self.halfBytes - Self.wordBytes)
            let bytes = Array(UnsafeRawBufferPointer(start: half + Self.wordBytes, count: length))
            atomicMemoryFence(ordering: .acquiring)
            guard self.version.pointee.load(ordering: .relaxed) == version else { continue }
            return bytes.split(separator: 0, omittingEmptySubsequences: false).dropLast()
                .map { String(decoding: $0, as: UTF8.self) }
        }
    }

    /// Replaces the list. NUL bytes are left out, and so are the texts beyond the first MiB.
    package func write(_ texts: [String]) {
        let bytes = texts.flatMap { $0.utf8.filter { $0 != 0 } + [0] }.prefix(Self.halfBytes - Self.wordBytes)
        self.writing.withLock { _ in
            let version = self.version.pointee.load(ordering: .acquiring) &+ 1
            let half = self.half(version)
            half.storeBytes(of: bytes.count, as: Int.self)
            UnsafeMutableRawBufferPointer(start: half + Self.wordBytes, count: bytes.count).copyBytes(from: bytes)
            self.version.pointee.store(version, ordering: .sequentiallyConsistent)
        }
    }

    private var version: UnsafeMutablePointer<Atomic<Int>> {
        self.memory.start.assumingMemoryBound(to: Atomic<Int>.self)
    }

    private func half(_ version: Int) -> UnsafeMutableRawPointer {
        self.memory.start + Self.wordBytes + (version & 1) * Self.halfBytes
    }
}
