internal import Linux

/// A container's cgroup, read from its first process in advance because the process may be gone when it is needed.
struct ControlGroup {
    /// `/proc/PID/cgroup`: `0::/path` is version 2, `8:pids:/path` version 1.
    private let lines: String

    /// Nil when the process is gone or the host has no control groups.
    init?(ofProcess pid: Int32) {
        guard pid > 0, let text = Files.line("/proc/\(pid)/cgroup"), !text.isEmpty else { return nil }
        self.lines = text
    }

    /// The cgroup's path in a layout; nil if it has no such controllers.
    private func path(_ layout: CgroupLayout) -> String? {
        for line in self.lines.split(separator: "\n") {
            let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            if fields.count == 3, layout.isUnified ? fields[0] == "0" : fields[1] == "pids" { return String(fields[2]) }
        }
        return nil
    }

    /// Calls `body` with the cgroup's path and the host's layout, which is reread each time because this is rare.
    private func read<Result>(_ body: (String, CgroupLayout) -> Result?) -> Result? {
        guard let mounts = try? LinuxSystemCalls().mountTable() else { return nil }
        let layout = CgroupLayout(mounts)
        return self.path(layout).flatMap { body($0, layout) }
    }

    /// The PIDs of the cgroup's processes.
    var processes: [Int32] {
        let text = self.read { path, layout in
            layout.directory(path, controller: "pids").flatMap { Files.line($0 + "/cgroup.procs") }
        }
        return (text ?? "").split(separator: "\n").compactMap { Int32($0) }
    }

    /// True if one of its processes was OOM-killed.
    var hasRunOutOfMemory: Bool {
        self.read { CgroupUsage.outOfMemoryKills(group: $0, layout: $1) > 0 } ?? false
    }

    /// The cgroup's metrics, as containerd's message for the host's cgroup version; nil if the host has no cgroups.
    var metrics: Google.AnyValue? {
        self.read { path, layout in
            let usage = CgroupUsage(group: path, layout: layout)
            return Google.AnyValue {
                $0.typeUrl = layout.isUnified ? "io.containerd.cgroups.v2.Metrics" : "io.containerd.cgroups.v1.Metrics"
                $0.value = layout.isUnified ? Self.second(usage).protobuf() : Self.first(usage).protobuf()
            }
        }
    }

    private static func first(_ usage: CgroupUsage) -> CgroupsV1.Metrics {
        CgroupsV1.Metrics {
            $0.pids.current = usage.processes
            $0.cpu.usage.total = usage.cpuNanoseconds
            $0.memory = CgroupsV1.MemoryStat {
                $0.totalRss = usage.anonymousBytes
                $0.totalInactiveFile = usage.inactiveFileBytes
                $0.totalPgFault = usage.pageFaults
                $0.totalPgMajFault = usage.majorPageFaults
                $0.usage.usage = usage.memoryBytes
                // The kernel represents "no limit" as the largest whole number of pages.
                $0.usage.limit = usage.memoryLimit ?? 0x7fff_ffff_ffff_f000
                $0.hierarchicalMemoryLimit = $0.usage.limit
            }
        }
    }

    private static func second(_ usage: CgroupUsage) -> CgroupsV2.Metrics {
        CgroupsV2.Metrics {
            $0.pids.current = usage.processes
            $0.cpu.usageUsec = usage.cpuNanoseconds / 1_000
            $0.memory = CgroupsV2.MemoryStat {
                $0.anon = usage.anonymousBytes
                $0.inactiveFile = usage.inactiveFileBytes
                $0.pgfault = usage.pageFaults
                $0.pgmajfault = usage.majorPageFaults
                $0.usage = usage.memoryBytes
                $0.usageLimit = usage.memoryLimit ?? .max
            }
        }
    }
}
