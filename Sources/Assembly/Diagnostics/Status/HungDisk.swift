internal import Core
internal import Glibc
internal import Linux
internal import Supervision

/// Tells from /proc whether a process waits for a disk that does not answer. The process cannot say so itself.
enum HungDisk {
    /// The time for which a single call may keep a thread waiting.
    static let timeout = Duration.seconds(3)

    /// True if setting the directory's access time has not returned within `timeout`.
    ///
    /// Another process does that, since a process that waits for a disk cannot end. It stays until the disk is back.
    static func holdsUpWrite(to directory: String) async -> Bool {
        guard let touch = Program("touch"),
            let pid = try? Child(path: touch.path, arguments: ["-ac", directory]).start(),
            await Self.lasts(checkingEvery: .milliseconds(10), { waitpid(pid, nil, WNOHANG) == 0 })
        else { return false }
        // On a busy machine, it may only be waiting for a processor.
        return Self.statusIfWaiting("/proc/\(pid)") != nil
    }

    /// True if a thread of the API server's process is in one uninterruptible wait for all of `timeout`. The others
    /// may go on serving reads meanwhile.
    /// - Parameter pidFile: the node's lock. A process that waits cannot be killed, and so outlives its supervisor.
    static func holdsUpStore(holding pidFile: String) async -> Bool {
        guard let lock = (try? Descriptor(path: pidFile, .readOnly))?.path else { return false }
        let processes = ProcessTree.all.filter { $0.name == ProcessRole.api.processName }.map(\.pid)
        let first = Self.waits(in: processes, holding: lock)
        return await Self.lasts(checkingEvery: .milliseconds(100)) {
            !first.isDisjoint(with: Self.waits(in: processes, holding: lock))
        }
    }

    /// True if a condition holds for all of `timeout`.
    private static func lasts(checkingEvery interval: Duration, _ condition: () -> Bool) async -> Bool {
        (try? await becomesTrue(within: Self.timeout, every: interval) { !condition() }) == false
    }

    /// Returns the status of a process or thread that is in an uninterruptible wait (proc_pid_status(5)).
    private static func statusIfWaiting(_ directory: String) -> String? {
        Files.line("\(directory)/status").flatMap { $0.contains("\nState:\tD") ? $0 : nil }
    }

    /// Returns a text for each thread that waits, which changes as soon as the thread has run.
    private static func waits(in processes: [Int32], holding lock: String) -> Set<String> {
        let threads = processes.flatMap { Self.paths(in: "/proc/\($0)/task") }
        let waits = threads.compactMap { thread -> String? in
            // The threads of `BlockingWork` may wait for the backups' share, which does not concern the store.
            guard let text = Self.statusIfWaiting(thread), !text.hasPrefix("Name:\tblocking\n") else { return nil }
            guard Self.paths(in: "\(thread)/fd").contains(where: { Files.linkTarget($0) == lock }) else { return nil }
            return thread + text.split(separator: "\n").filter { $0.contains("ctxt_switches") }.joined()
        }
        return Set(waits)
    }

    private static func paths(in directory: String) -> [String] {
        ((try? Files.names(in: directory)) ?? []).map { "\(directory)/\($0)" }
    }
}
