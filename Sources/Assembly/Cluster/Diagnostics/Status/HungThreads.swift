internal import Core
internal import Linux

/// Tells from /proc whether the store's process waits for a disk that does not answer. It cannot say so itself, and may
/// go on serving reads meanwhile.
enum HungThreads {
    /// The time for which a single call may keep a thread waiting.
    static let patience = Duration.seconds(3)

    /// True if a thread of the API server's process is in one uninterruptible wait for all of `patience`.
    /// - Parameter pidFile: the node's lock. A process that waits cannot be killed, and so outlives its supervisor.
    static func isStoreHung(holding pidFile: String) async -> Bool {
        guard let lock = (try? Descriptor(path: pidFile, .readOnly))?.path else { return false }
        let processes = ProcessTree.all.filter { Files.line("/proc/\($0)/comm") == ProcessRole.api.processName }
        let first = Self.waits(in: processes, holding: lock)
        guard !first.isEmpty else { return false }
        let clock = SystemWallClock()
        let deadline = clock.steady() + Self.patience
        while !first.isDisjoint(with: Self.waits(in: processes, holding: lock)) {
            guard clock.steady() < deadline else { return true }
            guard (try? await clock.sleep(for: .milliseconds(100))) != nil else { break }
        }
        return false
    }

    /// Returns a text for each thread that waits, which changes as soon as the thread has run (proc_pid_status(5)).
    private static func waits(in processes: [Int32], holding lock: String) -> Set<String> {
        let threads = processes.flatMap { Self.paths(in: "/proc/\($0)/task") }
        let waits = threads.compactMap { thread -> String? in
            guard let text = Files.line("\(thread)/status"), text.contains("\nState:\tD") else { return nil }
            // The threads of `BlockingWork` may wait for the backups' share, which does not concern the store.
            guard !text.hasPrefix("Name:\tblocking\n") else { return nil }
            guard Self.paths(in: "\(thread)/fd").contains(where: { Files.linkTarget($0) == lock }) else { return nil }
            return thread + text.split(separator: "\n").filter { $0.contains("ctxt_switches") }.joined()
        }
        return Set(waits)
    }

    private static func paths(in directory: String) -> [String] {
        ((try? Files.names(in: directory)) ?? []).map { "\(directory)/\($0)" }
    }
}
