internal import Glibc
internal import Linux
internal import Supervision

/// The resource usage of a process, or of all processes of a node, read from /proc (proc(5)).
struct ProcessMeter {
    var pid: Int32
    /// The forked processes whose usage is added to that of the main process.
    var forks: [Int32] = []

    var processes: [Int32] { [self.pid] + self.forks }

    /// The meter of a node's supervisor and the processes that it has forked by now, which have its command line.
    static func node(supervisor pid: Int32) -> ProcessMeter {
        ProcessMeter(pid: pid, forks: ProcessTree.forks(of: pid).map(\.pid))
    }

    private var meters: [ProcessMeter] { self.processes.map { ProcessMeter(pid: $0) } }

    /// Returns the processes' resident memory and its anonymous part, in bytes. Shared pages count once. For
    /// file-backed pages that is a lower bound, since /proc does not tell which processes share them.
    func resident() -> (totalBytes: Int, anonymousBytes: Int) {
        let meters = self.meters
        guard meters.count > 1 else { return (self.field("VmRSS", of: "status"), self.field("RssAnon", of: "status")) }
        let own = self.sum("Pss_Anon", of: "smaps_rollup") + self.sum("Pss_Shmem", of: "smaps_rollup")
        let files = meters.map { $0.field("RssFile", of: "status") } + [self.sum("Pss_File", of: "smaps_rollup")]
        return (own + (files.max() ?? 0), own)
    }

    /// Returns the process's peak resident memory since its start or `resetPeak()`, in bytes.
    func peakResidentBytes() -> Int {
        self.sum("VmHWM", of: "status")
    }

    /// Resets the peak to the current resident memory (proc(5), clear_refs). It has no effect on another user's
    /// process.
    func resetPeak() {
        for pid in self.processes { try? Files.write(Array("5".utf8), to: "/proc/\(pid)/clear_refs") }
    }

    /// The process's share of memory, shared pages divided among those who share them, in bytes.
    func proportionalBytes() -> Int {
        self.sum("Pss", of: "smaps_rollup")
    }

    /// The anonymous part of `proportionalBytes()`.
    func proportionalAnonymousBytes() -> Int { self.sum("Pss_Anon", of: "smaps_rollup") }

    /// The bytes that the processes have caused to be written to a disk so far, which the kernel counts in whole pages.
    func writtenBytes() -> Int { self.meters.reduce(0) { $0 + $1.field("write_bytes", of: "io", unit: 1) } }

    /// User and system time so far.
    func processorTime() -> Duration { self.meters.reduce(.zero) { $0 + $1.ownProcessorTime() } }

    private func ownProcessorTime() -> Duration {
        // This clock counts nanoseconds, and /proc only hundredths of a second.
        var clock = clockid_t()
        var time = timespec()
        guard clock_getcpuclockid(self.pid, &clock) == 0, clock_gettime(clock, &time) == 0 else { return .zero }
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }

    /// The CPU time so far of everything but this process, with the kernel's threads and processes that have ended.
    static func timeOfOthers() -> Duration { Self.machineTime() - ProcessMeter(pid: CurrentProcess.id).processorTime() }

    /// The total busy time of all CPUs since boot. Only cgroup v1 has it exactly; /proc/stat has samples.
    static func machineTime() -> Duration {
        if let exact = Files.line("/sys/fs/cgroup/cpuacct/cpuacct.usage").flatMap({ Int64($0) }) {
            return .nanoseconds(exact)
        }
        guard let line = Files.line("/proc/stat")?.split(separator: "\n").first else { return .zero }
        // "cpu", user, nice, system, idle, waiting, interrupts, soft interrupts, in clock ticks.
        let ticks = line.split(separator: " ").dropFirst().compactMap { Int64($0) }
        guard ticks.count >= 7 else { return .zero }
        let busy = ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6]
        return .milliseconds(busy * 1000 / Int64(sysconf(Int32(_SC_CLK_TCK))))
    }

    /// Returns the processes whose command lines contain all of `words`.
    static func find(_ words: [String]) -> [Int32] {
        let entries = (try? Files.names(in: "/proc")) ?? []
        return entries.compactMap { Int32($0) }.filter { pid in
            guard let line = ProcessMeter(pid: pid).read("cmdline") else { return false }
            return words.allSatisfy { line.contains($0) }
        }.sorted()
    }

    private func read(_ file: String) -> String? {
        Files.line("/proc/\(self.pid)/\(file)")
    }

    private func sum(_ name: String, of file: String) -> Int { self.meters.reduce(0) { $0 + $1.field(name, of: file) } }

    /// A line `Name:  123 kB`, in bytes; 0 when the process is gone.
    private func field(_ name: String, of file: String, unit: Int = 1024) -> Int {
        guard let line = self.read(file)?.split(separator: "\n").first(where: { $0.hasPrefix(name + ":") }) else {
            return 0
        }
        let words = line.split(whereSeparator: { $0 == " " || $0 == "\t" })
        return words.count > 1 ? (Int(words[1]) ?? 0) * unit : 0
    }
}
