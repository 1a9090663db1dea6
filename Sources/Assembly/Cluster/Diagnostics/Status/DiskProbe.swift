internal import Core
internal import Glibc
internal import Linux

/// Tells whether a directory's file system takes writes, by setting the directory's access time.
///
/// Another process does that, since a process that waits for a disk cannot end.
enum DiskProbe {
    /// True if the write has not returned within `HungThreads.patience`. The other process then stays until it has.
    static func hangs(_ directory: String) async -> Bool {
        guard let touch = Program("touch"),
            let pid = try? Child(path: touch.path, arguments: ["-ac", directory]).start()
        else { return false }
        let clock = SystemWallClock()
        let deadline = clock.steady() + HungThreads.patience
        while waitpid(pid, nil, WNOHANG) == 0 {
            // On a busy machine, it may only be waiting for a processor.
            if clock.steady() > deadline { return Files.line("/proc/\(pid)/status")?.contains("\nState:\tD") == true }
            guard (try? await clock.sleep(for: .milliseconds(10))) != nil else { break }
        }
        return false
    }
}
