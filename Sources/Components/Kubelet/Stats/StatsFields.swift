internal import Core
internal import Documents
internal import Linux

/// The parts that all of `/stats/summary` is made of, at one moment of wall time. Pure.
struct StatsFields {
    let now: Instant

    private var time: JSONValue { Self.time(self.now) }

    static func time(_ moment: Instant) -> JSONValue { .string(TimeText.encode(seconds: moment.secondsSinceEpoch)) }

    static func number(_ value: UInt64) -> JSONValue { .integer(Int64(clamping: value)) }

    func cpu(_ usage: CRI.CpuUsage, rate: UInt64) -> JSONValue {
        self.cpu(nanoseconds: usage.usageCoreNanoSeconds.value, rate: rate, psi: Self.psi(usage.psi))
    }

    func cpu(nanoseconds: UInt64, rate: UInt64, psi: JSONValue?) -> JSONValue {
        var fields: JSONObject = [
            "time": self.time, "usageNanoCores": Self.number(rate), "usageCoreNanoSeconds": Self.number(nanoseconds),
        ]
        fields["psi"] = psi
        return .object(fields)
    }

    /// Returns the I/O stats, which consist of the pressure alone.
    func io(psi: JSONValue?) -> JSONValue? { psi.map { ["time": self.time, "psi": $0] } }

    /// Returns the pressure stall information of a runtime's stats (KEP-4205); nil if they have none.
    static func psi(_ stats: CRI.PsiStats) -> JSONValue? {
        guard stats.hasFull || stats.hasSome else { return nil }
        let times = [stats.full, stats.some].map {
            Self.times($0.total, short: $0.avg10, medium: $0.avg60, long: $0.avg300)
        }
        return ["full": times[0], "some": times[1]]
    }

    static func psi(_ stall: PressureStall?) -> JSONValue? {
        guard let stall else { return nil }
        let times = [stall.full, stall.some].map {
            Self.times($0.nanoseconds, short: $0.average10, medium: $0.average60, long: $0.average300)
        }
        return ["full": times[0], "some": times[1]]
    }

    private static func times(_ total: UInt64, short: Double, medium: Double, long: Double) -> JSONValue {
        ["total": Self.number(total), "avg10": .double(short), "avg60": .double(medium), "avg300": .double(long)]
    }

    func memory(_ usage: CRI.MemoryUsage) -> JSONValue {
        var fields: JSONObject = ["time": self.time]
        // `availableBytes` is omitted if there is no memory limit.
        if usage.hasAvailableBytes { fields["availableBytes"] = Self.number(usage.availableBytes.value) }
        fields["usageBytes"] = Self.number(usage.usageBytes.value)
        fields["workingSetBytes"] = Self.number(usage.workingSetBytes.value)
        fields["rssBytes"] = Self.number(usage.rssBytes.value)
        fields["pageFaults"] = Self.number(usage.pageFaults.value)
        fields["majorPageFaults"] = Self.number(usage.majorPageFaults.value)
        fields["psi"] = Self.psi(usage.psi)
        return .object(fields)
    }

    func memory(_ usage: CgroupUsage, psi: JSONValue?) -> JSONValue {
        var fields: JSONObject = ["time": self.time]
        fields["availableBytes"] = usage.memoryLimit.map { Self.number($0 - min($0, usage.workingSetBytes)) }
        fields["usageBytes"] = Self.number(usage.memoryBytes)
        fields["workingSetBytes"] = Self.number(usage.workingSetBytes)
        fields["rssBytes"] = Self.number(usage.anonymousBytes)
        fields["pageFaults"] = Self.number(usage.pageFaults)
        fields["majorPageFaults"] = Self.number(usage.majorPageFaults)
        fields["psi"] = psi
        return .object(fields)
    }

    /// File system stats: one consumer's usage, and the space still available.
    func files(bytes: UInt64?, inodes: UInt64?, on system: FileSystemUsage?) -> JSONObject {
        var fields: JSONObject = ["time": self.time]
        if let system {
            fields["availableBytes"] = Self.number(system.availableBytes)
            fields["capacityBytes"] = Self.number(system.capacityBytes)
        }
        fields["usedBytes"] = bytes.map(Self.number)
        if let system {
            fields["inodesFree"] = Self.number(system.inodesFree)
            fields["inodes"] = Self.number(system.inodes)
        }
        fields["inodesUsed"] = inodes.map(Self.number)
        return fields
    }

    /// Returns the stats of a whole file system.
    func files(_ system: FileSystemUsage) -> JSONObject {
        self.files(
            bytes: system.usedBytes,
            inodes: system.inodes - min(system.inodesFree, system.inodes),
            on: system
        )
    }

    /// Returns the network stats; nil if there are no interfaces.
    func network(_ interfaces: [NetworkCounters]) -> JSONValue? {
        guard !interfaces.isEmpty else { return nil }
        func fields(_ interface: NetworkCounters) -> JSONObject {
            [
                "name": .string(interface.name), "rxBytes": Self.number(interface.received.bytes),
                "rxErrors": Self.number(interface.received.errors), "txBytes": Self.number(interface.sent.bytes),
                "txErrors": Self.number(interface.sent.errors),
            ]
        }
        var all: JSONObject = ["time": self.time]
        // By convention, the top-level fields are those of `eth0`.
        let main = interfaces.first { $0.name == "eth0" }.map(fields) ?? ["name": ""]
        for member in main.members { all[member.key] = member.value }
        all["interfaces"] = .array(interfaces.map { .object(fields($0)) })
        return .object(all)
    }
}
