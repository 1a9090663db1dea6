internal import Core
internal import Documents
internal import Linux
internal import Wire

/// The parts that all of `/stats/summary` is made of, at one moment of wall time. Pure.
struct StatsFields {
    let now: Instant

    private var time: JSONValue { Self.time(self.now) }

    static func time(_ moment: Instant) -> JSONValue { .string(TimeText.encode(seconds: moment.secondsSinceEpoch)) }

    static func number(_ value: UInt64) -> JSONValue { .integer(Int64(clamping: value)) }

    func cpu(_ usage: CRI.CpuUsage, rate: UInt64) -> JSONValue {
        self.cpu(nanoseconds: usage.usageCoreNanoSeconds.value, rate: rate)
    }

    func cpu(nanoseconds: UInt64, rate: UInt64) -> JSONValue {
        [
            "time": self.time, "usageNanoCores": Self.number(rate), "usageCoreNanoSeconds": Self.number(nanoseconds),
        ]
    }

    func memory(_ usage: CRI.MemoryUsage) -> JSONValue {
        var fields: JSONObject = ["time": self.time]
        // `availableBytes` is omitted if there is no memory limit.
        if usage.underlying.has(3) { fields["availableBytes"] = Self.number(usage.availableBytes.value) }
        fields["usageBytes"] = Self.number(usage.usageBytes.value)
        fields["workingSetBytes"] = Self.number(usage.workingSetBytes.value)
        fields["rssBytes"] = Self.number(usage.rssBytes.value)
        fields["pageFaults"] = Self.number(usage.pageFaults.value)
        fields["majorPageFaults"] = Self.number(usage.majorPageFaults.value)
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
