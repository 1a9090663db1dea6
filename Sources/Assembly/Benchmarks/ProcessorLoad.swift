internal import FoundationEssentials
internal import Glibc
internal import Linux

/// Programs that do nothing but keep processors busy, each in a session of its own, so that the kernel weighs it as one
/// of many users' (sched(7), autogroups). Where nobody ends them they end by themselves.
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

    /// As many as keep all processors busy.
    static var processesForAll: Int { ProcessInfo.processInfo.activeProcessorCount }

    /// Ends them, and returns when they are gone.
    func stop() {
        for leader in self.leaders { killpg(leader, SIGKILL) }
        for leader in self.leaders { _ = try? Child.wait(pid: leader) }
        self.leaders = []
    }
}
