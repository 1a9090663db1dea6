internal import Core
internal import Linux

/// Creates cgroups as systemd slices, because systemd would remove cgroups that it does not know. Settings that systemd
/// does not manage are written to the cgroup files directly.
struct SystemdCgroupWriter: CgroupWriter {
    private static let manager = ["org.freedesktop.systemd1", "/org/freedesktop/systemd1"]
    private static let interface = "org.freedesktop.systemd1.Manager"

    let files: CgroupFileWriter
    var bus = SystemBus()

    func exists(_ group: CgroupName) async -> Bool { await self.files.exists(group) }
    func directories(in group: CgroupName) async -> Set<String> { await self.files.directories(in: group) }

    func set(_ settings: CgroupSettings, of group: CgroupName) async throws {
        let unit = Self.unit(group)
        let properties = Self.properties(of: settings, isUnified: self.files.layout.isUnified)
        let arguments = ["\(properties.count)"] + properties.flatMap { [$0.name, $0.type, $0.value] }
        if await self.exists(group) {
            // The call fails for a cgroup that systemd does not know. Only its files are written then.
            try? await self.call("SetUnitProperties", signature: "sba(sv)", arguments: [unit, "true"] + arguments)
        } else {
            let fixed = ["Description", "s", "Kubernetes pods \(group)", "DefaultDependencies", "b", "false"]
            let count = "\(properties.count + 2)"
            try await self.call(
                "StartTransientUnit",
                signature: "ssa(sv)a(sa(sv))",
                arguments: [unit, "replace", count] + fixed + arguments.dropFirst() + ["0"]
            )
        }
        try await self.files.set(settings, of: group)
    }

    func remove(_ group: CgroupName) async throws {
        // A slice that systemd has already dropped may still have its directories.
        try? await self.call("StopUnit", signature: "ss", arguments: [Self.unit(group), "replace"])
        try await self.files.remove(group)
    }

    private func call(_ method: String, signature: String, arguments: [String]) async throws {
        // The `--` keeps arguments, such as negative numbers, from being read as options.
        _ = try await self.bus.output(["call", "--"] + Self.manager + [Self.interface, method, signature] + arguments)
    }

    /// The slice's name: the last part of its path.
    static func unit(_ group: CgroupName) -> String {
        group.path(.systemd).split(separator: "/").last.map(String.init) ?? "-.slice"
    }

    /// A property of a unit, as D-Bus has it.
    struct Property: Hashable {
        var name: String
        var type: String
        var value: String
    }

    static func properties(of settings: CgroupSettings, isUnified: Bool) -> [Property] {
        var properties = ["CPUAccounting", "MemoryAccounting", "TasksAccounting"].map {
            Property(name: $0, type: "b", value: "true")
        }
        func add(_ name: String, _ value: UInt64) {
            properties.append(Property(name: name, type: "t", value: "\(value)"))
        }
        if let shares = settings.cpuShares {
            let value = isUnified ? CgroupSettings.weight(shares: shares) : shares
            add(isUnified ? "CPUWeight" : "CPUShares", UInt64(clamping: value))
        }
        if let quota = settings.cpuQuotaMicroseconds, let period = settings.cpuPeriodMicroseconds, period > 0 {
            add("CPUQuotaPerSecUSec", quota > 0 ? Self.perSecond(quota: quota, period: period) : .max)
        }
        if let bytes = settings.memoryBytes { add(isUnified ? "MemoryMax" : "MemoryLimit", UInt64(clamping: bytes)) }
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
