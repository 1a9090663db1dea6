/// The resource limits of a cgroup. Nil values are left unchanged.
struct CgroupSettings: Hashable, Sendable {
    /// The relative CPU weight under contention: 1024 for one CPU.
    var cpuShares: Int64?
    /// The CFS quota: the cgroup's CPU time per period.
    var cpuQuotaMicroseconds: Int64?
    var cpuPeriodMicroseconds: Int64?
    var memoryBytes: Int64?
    /// The values of `MemoryQoS.Levels`, which cgroup v1 does not have.
    var memoryMinBytes: Int64?
    var memoryLowBytes: Int64?
    var memoryHighBytes: Int64?
    /// The limit on the number of processes and threads.
    var processes: Int64?
    /// Memory in huge pages, by their size as the kernel names it: `2MB`.
    var hugePagesBytes: [String: Int64] = [:]

    /// A cgroup file and the value to write to it.
    struct File: Hashable, Sendable {
        var controller: String
        var name: String
        var value: String
        /// True if some kernels do not have the file.
        var isOptional = false
    }

    /// Returns the files to write, in an order that the kernel accepts.
    func files(isUnified: Bool) -> [File] {
        var files: [File] = []
        func add(_ controller: String, name: String, value: String, isOptional: Bool = false) {
            files.append(File(controller: controller, name: name, value: value, isOptional: isOptional))
        }
        let period = self.cpuPeriodMicroseconds
        if isUnified {
            if let shares = self.cpuShares { add("cpu", name: "cpu.weight", value: "\(Self.weight(shares: shares))") }
            if let quota = self.cpuQuotaMicroseconds {
                add("cpu", name: "cpu.max", value: (quota > 0 ? "\(quota)" : "max") + (period.map { " \($0)" } ?? ""))
            }
            if let bytes = self.memoryBytes { add("memory", name: "memory.max", value: "\(bytes)") }
            let levels = [("min", self.memoryMinBytes), ("low", self.memoryLowBytes), ("high", self.memoryHighBytes)]
            for case (let level, let bytes?) in levels {
                add("memory", name: "memory.\(level)", value: bytes < 0 ? "max" : "\(bytes)", isOptional: true)
            }
        } else {
            if let shares = self.cpuShares { add("cpu", name: "cpu.shares", value: "\(shares)") }
            if let period { add("cpu", name: "cpu.cfs_period_us", value: "\(period)") }
            if let quota = self.cpuQuotaMicroseconds { add("cpu", name: "cpu.cfs_quota_us", value: "\(quota)") }
            if let bytes = self.memoryBytes { add("memory", name: "memory.limit_in_bytes", value: "\(bytes)") }
        }
        if let processes = self.processes { add("pids", name: "pids.max", value: "\(processes)") }
        let limit = isUnified ? "max" : "limit_in_bytes"
        for (size, bytes) in self.hugePagesBytes.sorted(by: { $0.key < $1.key }) {
            add("hugetlb", name: "hugetlb.\(size).\(limit)", value: "\(bytes)")
            // The `rsvd` limit covers pages that are reserved but not yet used.
            add("hugetlb", name: "hugetlb.\(size).rsvd.\(limit)", value: "\(bytes)", isOptional: true)
        }
        return files
    }

    /// Converts cgroup v1 CPU shares (2 to 262,144) to a cgroup v2 weight (1 to 10,000).
    static func weight(shares: Int64) -> Int64 {
        (min(max(2, shares), 262_144) - 2) * 9999 / 262_142 + 1
    }
}
