internal import Linux

/// The numbers of a cgroup that cAdvisor reports and CRI's stats lack. Each is nil if the kernel does not keep it.
struct CgroupDetails: Sendable {
    /// The I/O on one block device.
    struct Disk: Equatable, Sendable {
        var reads: UInt64 = 0
        var writes: UInt64 = 0
        var readBytes: UInt64 = 0
        var writtenBytes: UInt64 = 0
    }

    var cacheBytes: UInt64?
    var swapBytes: UInt64?
    /// Zero if there is no limit.
    var memoryLimitBytes: UInt64?
    var shares: UInt64?
    var periodMicroseconds: UInt64?
    /// Nil without a CPU limit, as are the three numbers of throttling.
    var quotaMicroseconds: UInt64?
    var periods: UInt64?
    var throttledPeriods: UInt64?
    var throttledSeconds: Double?
    var threads: UInt64?
    var pressures: [PressureStall.Resource: PressureStall] = [:]
    /// By device number: `8:0`.
    var disks: [String: Disk] = [:]

    /// Reads a cgroup's files. Blocking.
    init(group: String, layout: CgroupLayout) {
        func text(_ file: String) -> String? { layout.path(file, of: group).flatMap(Files.line) }
        func number(_ file: String) -> UInt64? { text(file).flatMap { UInt64($0) } }
        let memory = CgroupTable(path: layout.path("memory.stat", of: group))
        self.threads = number("pids.current")
        if layout.isUnified {
            self.cacheBytes = memory["file"]
            self.swapBytes = number("memory.swap.current")
            self.memoryLimitBytes = text("memory.max").map { UInt64($0) ?? 0 }
            // This reverses the conversion of shares (2 to 262,144) into weights (1 to 10,000).
            self.shares = number("cpu.weight").map { 2 + (min(max($0, 1), 10_000) - 1) * 262_142 / 9999 }
            let limit = (text("cpu.max") ?? "").split(separator: " ").map { UInt64($0) }
            if limit.count == 2 {
                self.quotaMicroseconds = limit[0]
                self.periodMicroseconds = limit[1]
            }
            self.disks = Self.disks(unified: text("io.stat") ?? "")
            for resource in PressureStall.Resource.allCases {
                self.pressures[resource] = PressureStall(resource, group: group, layout: layout)
            }
        } else {
            self.cacheBytes = memory["total_cache"]
            self.swapBytes = memory["total_swap"]
            self.memoryLimitBytes = number("memory.limit_in_bytes").map { $0 >= 1 << 62 ? 0 : $0 }
            self.shares = number("cpu.shares")
            self.quotaMicroseconds = number("cpu.cfs_quota_us")
            self.periodMicroseconds = number("cpu.cfs_period_us")
            self.disks = Self.disks(
                operations: text("blkio.throttle.io_serviced_recursive") ?? "",
                bytes: text("blkio.throttle.io_service_bytes_recursive") ?? ""
            )
        }
        guard self.quotaMicroseconds != nil else { return }
        let cpu = CgroupTable(path: layout.path("cpu.stat", of: group))
        self.periods = cpu["nr_periods"]
        self.throttledPeriods = cpu["nr_throttled"]
        self.throttledSeconds =
            cpu["throttled_usec"].map { Double($0) / 1e6 } ?? cpu["throttled_time"].map { Double($0) / 1e9 }
    }

    /// Parses the lines of cgroup v2: `8:0 rbytes=4096 wbytes=0 rios=1 wios=0`.
    private static func disks(unified text: String) -> [String: Disk] {
        var disks: [String: Disk] = [:]
        for words in text.split(separator: "\n").map({ $0.split(separator: " ") }) {
            func value(_ key: String) -> UInt64? {
                words.first { $0.hasPrefix(key) }.flatMap { UInt64($0.dropFirst(key.utf8.count)) }
            }
            guard let reads = value("rios="), let writes = value("wios="), let read = value("rbytes="),
                let written = value("wbytes=")
            else { continue }
            disks[String(words[0])] = Disk(reads: reads, writes: writes, readBytes: read, writtenBytes: written)
        }
        return disks
    }

    /// Parses the lines of cgroup v1: `8:0 Read 4096`.
    private static func disks(operations: String, bytes: String) -> [String: Disk] {
        var disks: [String: Disk] = [:]
        for (text, read, write) in [
            (operations, \Disk.reads, \Disk.writes), (bytes, \Disk.readBytes, \Disk.writtenBytes),
        ] {
            for words in text.split(separator: "\n").map({ $0.split(separator: " ") }) where words.count == 3 {
                guard let value = UInt64(words[2]), words[1] == "Read" || words[1] == "Write" else { continue }
                disks[String(words[0]), default: Disk()][keyPath: words[1] == "Read" ? read : write] = value
            }
        }
        return disks
    }
}
