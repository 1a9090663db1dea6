internal import Core
internal import Glibc
package import Linux
internal import Reporting

/// A PID file that a process keeps locked while it runs. The kernel releases the lock however the process ends, so a
/// stale file never prevents a start. Only the file's owner may open it, because anyone who can open it can lock it.
///
/// A command takes the lock before it starts the node's process and hands it on, so that the node counts as running
/// from its first moment, also when the command is killed. A command that only keeps the node from starting leaves the
/// file empty, so that nobody takes it for the node, and signals it.
package struct ProcessLock {
    /// The grace period for a holder to exit on its own: longer than its servers wait for their clients.
    package static let endTime = Duration.seconds(15)

    /// The open file. The lock lasts as long as any process has it.
    package let descriptor: Descriptor

    /// Takes the lock for this process, which runs or starts the node; throws when another holds it.
    package init(path: String) throws {
        try self.init(inherited: Self.take(path))
    }

    /// Keeps the node from starting while this process works on its files; throws when another holds the lock.
    package init(reserving path: String) throws {
        self.descriptor = try Self.take(path)
        guard ftruncate(self.descriptor.number, 0) == 0 else {
            throw SyscallError(call: "ftruncate", object: path, errno: errno)
        }
    }

    private static func take(_ path: String) throws -> Descriptor {
        let number = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard number >= 0 else { throw SyscallError(call: "open", object: path, errno: errno) }
        let descriptor = Descriptor(takingOwnership: number)
        while flock(number, LOCK_EX | LOCK_NB) != 0 {
            // If a shared lock succeeds, the conflict was only with `holder(path:)`, which unlocks at once.
            guard flock(number, LOCK_SH | LOCK_NB) == 0 else {
                throw BootstrapError(
                    .process,
                    "another process has begun to run this cluster: \(command: .up(.detach)) waits for it, and "
                        + "\(command: .stop()) ends it"
                )
            }
            flock(number, LOCK_UN)
            sched_yield()
        }
        return descriptor
    }

    /// Takes over the lock that the parent process has handed on.
    package init(inherited descriptor: Descriptor) throws {
        self.descriptor = descriptor
        try self.record(holder: getpid())
    }

    /// Writes the holder's PID over the former, so that the file is never without one.
    package func record(holder: Int32) throws {
        let number = self.descriptor.number
        let text = Array("\(holder)\n".utf8)
        guard pwrite(number, text, text.count, 0) == text.count, ftruncate(number, text.count) == 0 else {
            throw SyscallError(call: "write", object: "the PID file", errno: errno)
        }
    }

    /// Runs `body`, and keeps the lock until it has returned.
    package func holding(_ body: () async throws -> Void) async rethrows {
        try await body()
        withExtendedLifetime(self.descriptor) {}
    }

    /// Ends the lock holder, if there is one, and returns once it has let go.
    /// - Parameter mayEnd: false for a holder that is not the caller's to signal, and is only waited for.
    /// - Throws: `BootstrapError` if even SIGKILL does not end it, or if such a holder stays.
    package static func endHolder(path: String, where mayEnd: (Int32) -> Bool = { _ in true }) async throws {
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.endTime
        var asked: Int32?
        while let process = Self.holder(path: path) {
            if process != asked, mayEnd(process) {
                kill(process, SIGTERM)
                asked = process
            }
            if clock.steady() > deadline {
                guard process == asked else {
                    let state = "the node belongs to process \(process), which this command has not started"
                    throw BootstrapError(.process, "\(state), and so was left alone: see \(command: .status)")
                }
                kill(process, SIGKILL)
            }
            guard clock.steady() < deadline + Self.endTime else {
                let remedy = "bring back the disk that \(command: .status) names, and run this command again"
                throw BootstrapError(.process, "a process of the node waits for a disk, and cannot be ended: \(remedy)")
            }
            try await clock.sleep(for: .milliseconds(20))
        }
    }

    /// The PID of the lock holder; nil when there is none, or the lock is only reserved.
    package static func holder(path: String) -> Int32? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        if flock(descriptor, LOCK_SH | LOCK_NB) == 0 { return nil }
        var bytes = [UInt8](repeating: 0, count: 16)
        let count = read(descriptor, &bytes, bytes.count)
        guard count > 0 else { return nil }
        return Int32(String(decoding: bytes.prefix(count).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }
}
