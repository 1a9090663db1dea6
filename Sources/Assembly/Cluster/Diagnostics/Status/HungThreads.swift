internal import Core
internal import Linux

/// Tells from /proc whether the store's process waits for a disk that does not answer. It cannot say so itself, and may
/// go on serving reads meanwhile.
enum HungThreads {
    /// The time for which a single call may keep a thread waiting.
    static let patience = Duration.seconds(3)

    /// True if a thread of the API server's process is in one uninterruptible wait for all of `patience`.
    /// - Parameter processes: the node's processes.
    static func isStoreHung(in processes: [Int32]) async -> Bool {
        let first = Self.waits(in: processes)
        guard !first.isEmpty else { return false }
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.patience
        while !first.isDisjoint(with: Self.waits(in: processes)) {
            guard clock.steady() < deadline else { return true }
            guard (try? await clock.sleep(for: .milliseconds(100))) != nil else { break }
        }
        return false
    }

    /// Returns a text for each thread that waits, which changes as soon as the thread has run (proc_pid_status(5)).
    private static func waits(in processes: [Int32]) -> Set<String> {
        let threads = processes.filter { Files.line("/proc/\($0)/comm") == ProcessRole.api.processName }.flatMap {
            pid in
            ((try? Files.names(in: "/proc/\(pid)/task")) ?? []).map { "/proc/\(pid)/task/\($0)/status" }
        }
        let waits = threads.compactMap { path -> String? in
            guard let text = Files.line(path), text.contains("\nState:\tD") else { return nil }
            // The threads of `BlockingWork` may wait for the backups' share, which does not concern the store.
            guard !text.hasPrefix("Name:\tblocking\n") else { return nil }
            return path + text.split(separator: "\n").filter { $0.contains("ctxt_switches") }.joined()
        }
        return Set(waits)
    }
}
