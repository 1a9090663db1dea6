internal import Core
internal import Linux
internal import Systemd

/// Creates cgroups as systemd slices, because systemd would remove cgroups that it does not know. Settings that systemd
/// does not manage are written to the cgroup files directly.
struct SystemdCgroupWriter: CgroupWriter {
    let files: CgroupFileWriter
    let manager: UnitManager

    func exists(_ group: CgroupName) async -> Bool { await self.files.exists(group) }
    func memoryUsage(of group: CgroupName) async -> Int64? { await self.files.memoryUsage(of: group) }
    func directories(in group: CgroupName) async -> Set<String> { await self.files.directories(in: group) }

    func set(_ settings: CgroupSettings, of group: CgroupName) async throws {
        let unit = Self.unit(group)
        let properties = Self.properties(of: settings, isUnified: self.files.layout.isUnified)
        if await self.exists(group) {
            try await self.manager.set(properties, of: unit)
        } else {
            var all = properties
            all["Description"] = .string("Kubernetes pods \(group)")
            all["DefaultDependencies"] = .bool(false)
            do {
                try await self.manager.startTransient(unit, all)
            } catch let error as BusError where error.name.hasSuffix(".UnitExists") {
                try await self.manager.set(properties, of: unit)
                try await self.manager.start(unit)
            }
        }
        try await self.files.set(settings, of: group)
    }

    func remove(_ group: CgroupName) async throws {
        try await self.manager.stop(Self.unit(group))
        // systemd leaves the directories in the hierarchies that it does not manage.
        try await self.files.remove(group)
    }

    /// The slice's name: the last part of its path.
    static func unit(_ group: CgroupName) -> String {
        group.path(.systemd).split(separator: "/").last.map(String.init) ?? "-.slice"
    }

    static func properties(of settings: CgroupSettings, isUnified: Bool) -> UnitManager.Properties {
        var properties = UnitManager.Properties()
        for name in ["CPUAccounting", "MemoryAccounting", "TasksAccounting"] { properties[name] = .bool(true) }
        func add(_ name: String, _ value: UInt64) { properties[name] = .uint64(value) }
        if let shares = settings.cpuShares {
            let value = isUnified ? CgroupSettings.weight(shares: shares) : shares
            add(isUnified ? "CPUWeight" : "CPUShares", UInt64(clamping: value))
        }
        if let quota = settings.cpuQuotaMicroseconds, let period = settings.cpuPeriodMicroseconds, period > 0 {
            add("CPUQuotaPerSecUSec", quota > 0 ? Self.perSecond(quota: quota, period: period) : .max)
        }
        if let bytes = settings.memoryBytes { add(isUnified ? "MemoryMax" : "MemoryLimit", UInt64(clamping: bytes)) }
        if isUnified {
            if let bytes = settings.memoryMinBytes { add("MemoryMin", UInt64(clamping: bytes)) }
            if let bytes = settings.memoryLowBytes { add("MemoryLow", UInt64(clamping: bytes)) }
            if let bytes = settings.memoryHighBytes { add("MemoryHigh", bytes < 0 ? .max : UInt64(bytes)) }
        }
        if let processes = settings.processes { add("TasksMax", UInt64(clamping: processes)) }
        return properties
    }

    /// Converts a quota to microseconds of CPU time per second. Systemd counts in whole hundredths of a CPU, so the
    /// value is rounded up to give the cgroup its full quota.
    private static func perSecond(quota: Int64, period: Int64) -> UInt64 {
        let (product, isTooMuch) = quota.multipliedReportingOverflow(by: 1_000_000)
        guard !isTooMuch else { return .max }
        return UInt64(clamping: (product / period + 9999) / 10_000 * 10_000)
    }
}
