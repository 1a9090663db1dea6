/// A snapshot of a cgroup's cumulative and current usage; zero where the host reports none.
package struct CgroupUsage: Hashable, Sendable {
    package var cpuNanoseconds: UInt64 = 0
    package var memoryBytes: UInt64 = 0
    /// The memory usage without the inactive page cache, which the kernel can reclaim at once.
    package var workingSetBytes: UInt64 = 0
    package var inactiveFileBytes: UInt64 = 0
    package var anonymousBytes: UInt64 = 0
    package var pageFaults: UInt64 = 0
    package var majorPageFaults: UInt64 = 0
    /// The memory limit in bytes; nil if there is none.
    package var memoryLimit: UInt64?
    package var processes: UInt64 = 0

    /// Reads a cgroup's usage from cgroup v1 or v2, whichever holds the controllers.
    package init(group: String, layout: CgroupLayout) {
        func number(_ file: String) -> UInt64? {
            layout.path(file, of: group).flatMap(Files.line).flatMap { UInt64($0) }
        }
        func table(_ file: String) -> CgroupTable { CgroupTable(path: layout.path(file, of: group)) }
        let statistics = table("memory.stat")
        if layout.isUnified {
            self.cpuNanoseconds = (table("cpu.stat")["usage_usec"] ?? 0) &* 1000
            self.memoryBytes = number("memory.current") ?? 0
            self.memoryLimit = number("memory.max")
            self.anonymousBytes = statistics["anon"] ?? 0
            self.inactiveFileBytes = statistics["inactive_file"] ?? 0
        } else {
            self.cpuNanoseconds = number("cpuacct.usage") ?? 0
            self.memoryBytes = number("memory.usage_in_bytes") ?? 0
            // The kernel reports "no limit" as the largest multiple of the page size.
            self.memoryLimit = number("memory.limit_in_bytes").flatMap { $0 >= 1 << 62 ? nil : $0 }
            self.anonymousBytes = statistics["total_rss"] ?? 0
            self.inactiveFileBytes = statistics["total_inactive_file"] ?? 0
        }
        self.workingSetBytes = self.memoryBytes - min(self.memoryBytes, self.inactiveFileBytes)
        self.pageFaults = statistics["pgfault"] ?? 0
        self.majorPageFaults = statistics["pgmajfault"] ?? 0
        self.processes = number("pids.current") ?? 0
    }

    /// The number of OOM kills in a cgroup.
    package static func outOfMemoryKills(group: String, layout: CgroupLayout) -> UInt64 {
        let file = layout.isUnified ? "memory.events" : "memory.oom_control"
        return CgroupTable(path: layout.path(file, of: group))["oom_kill"] ?? 0
    }
}
