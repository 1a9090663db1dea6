internal import FoundationEssentials
internal import Glibc
internal import Linux

/// Busy loops that keep the CPUs occupied. Each has a session of its own, so that the kernel schedules it like another
/// user's work (sched(7), autogroups). They end by themselves after a time limit.
final class ProcessorLoad {
    private var leaders: [Int32] = []

    /// - Parameter limit: how long they may go on at most.
    init(processes count: Int, limit: Duration) throws {
        let seconds = String(Int(limit.seconds.rounded(.up)))
        let arguments = ["--signal=KILL", seconds, "/bin/sh", "-c", "while :; do :; done"]
        let child = Child(path: "/usr/bin/timeout", arguments: arguments, newSession: true)
        do {
            for _ in 0..<count { self.leaders.append(try child.start()) }
        } catch {
            self.stop()
            throw error
        }
    }

    /// The number of processes that keeps all CPUs busy.
    static var processesForAll: Int { ProcessInfo.processInfo.activeProcessorCount }

    /// Ends them, and returns when they are gone.
    func stop() {
        for leader in self.leaders { killpg(leader, SIGKILL) }
        for leader in self.leaders { _ = try? Child.wait(pid: leader) }
        self.leaders = []
    }
}
