internal import Core
internal import Glibc

/// A file that one process holds locked as long as it lives; it says who holds it. The kernel releases it, however the
/// process ends, so that a stale file never stops a start. Whoever can open the file can lock it: only its owner may.
package struct ProcessLock: ~Copyable {
    /// The grace period for a holder to exit on its own: longer than its servers wait for their clients.
    private static let endTime = Duration.seconds(15)

    private let descriptor: CInt

    /// Takes the lock; nil when another process holds it.
    package init?(path: String) throws(BootstrapError) {
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw BootstrapError(.file, "open \(path): \(String(cString: strerror(errno)))")
        }
        // Of an earlier version it is open to all.
        fchmod(descriptor, 0o600)
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            return nil
        }
        let text = Array("\(getpid())\n".utf8)
        guard ftruncate(descriptor, 0) == 0, write(descriptor, text, text.count) == text.count else {
            close(descriptor)
            throw BootstrapError(.file, "write \(path): \(String(cString: strerror(errno)))")
        }
        self.descriptor = descriptor
    }

    deinit {
        close(self.descriptor)
    }

    /// Runs `body` while no process can start the node; throws if one has.
    static func holding(path: String, _ body: () async throws -> Void) async throws {
        guard let lock = try ProcessLock(path: path) else {
            throw BootstrapError(.process, "another process has begun to run this cluster")
        }
        try await body()
        withExtendedLifetime(lock) {}
    }

    /// Ends the lock holder, if there is one, and returns once it has let go.
    static func endHolder(path: String) async throws {
        guard let process = Self.holder(path: path) else { return }
        kill(process, SIGTERM)
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.endTime
        while Self.holder(path: path) != nil {
            if clock.steady() > deadline { kill(process, SIGKILL) }
            try await clock.sleep(for: .milliseconds(20))
        }
    }

    /// The PID of the lock holder; nil when there is none.
    package static func holder(path: String) -> Int32? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return nil }
        var bytes = [UInt8](repeating: 0, count: 16)
        let count = read(descriptor, &bytes, bytes.count)
        guard count > 0 else { return nil }
        return Int32(String(decoding: bytes.prefix(count).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }
}
