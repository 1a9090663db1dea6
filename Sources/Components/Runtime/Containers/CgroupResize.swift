internal import Linux

/// The writes to a container's cgroup that make up a plain resize. They take a fraction of the time of `crun update`.
struct CgroupResize {
    /// The CFS period that the kernel gives a new cgroup.
    private static let defaultPeriodMicroseconds: Int64 = 100_000

    /// The files and their values, in an order that the kernel accepts.
    private(set) var writes: [(file: String, value: Int64)] = []

    /// Returns nil if the OCI runtime has to do it: for anything but a first CPU limit, or other values of the limits
    /// that a container has.
    init?(from old: CRI.LinuxContainerResources, to new: CRI.LinuxContainerResources, isUnified: Bool) {
        var old = old
        if old.cpuQuota <= 0, new.cpuQuota > 0 { old.cpuQuota = .max }
        if old.cpuPeriod == 0, new.cpuPeriod > 0 { old.cpuPeriod = Self.defaultPeriodMicroseconds }
        guard old.cpuPeriod == new.cpuPeriod, old.cpusetCpus == new.cpusetCpus, old.cpusetMems == new.cpusetMems,
            old.unified == new.unified, old.hugepageLimits == new.hugepageLimits,
            [old, new].allSatisfy({ $0.memorySwapLimitInBytes == $0.memoryLimitInBytes }),
            // OCI runtimes differ in how they convert shares to a weight.
            !isUnified || old.cpuShares == new.cpuShares
        else { return nil }
        // Unchanged values are written too, because an attempt that failed half-way may have changed them.
        var memory = isUnified ? ["memory.max"] : ["memory.limit_in_bytes", "memory.memsw.limit_in_bytes"]
        if new.memoryLimitInBytes > old.memoryLimitInBytes { memory.reverse() }
        let values: [(files: [String], old: Int64, new: Int64)] = [
            ([isUnified ? "cpu.max" : "cpu.cfs_quota_us"], old.cpuQuota, new.cpuQuota),
            (isUnified ? [] : ["cpu.shares"], old.cpuShares, new.cpuShares),
            (memory, old.memoryLimitInBytes, new.memoryLimitInBytes),
        ]
        for value in values where value.old > 0 || value.new > 0 {
            guard value.old > 0, value.new > 0 else { return nil }
            self.writes += value.files.map { ($0, value.new) }
        }
    }

    /// Returns false if a write has failed. The OCI runtime then does the same, or says why it cannot. Blocks.
    func apply(to group: String, in layout: CgroupLayout) -> Bool {
        self.writes.allSatisfy { file, value in
            guard let path = layout.path(file, of: group) else { return false }
            return (try? Descriptor(path: path, .writeOnly).writeAll(Array("\(value)".utf8))) != nil
        }
    }
}
