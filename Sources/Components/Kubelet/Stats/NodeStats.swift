internal import Core
internal import Documents
internal import Linux

/// The node's part of `/stats/summary`.
struct NodeStats {
    /// The node's key in `UsageRates`.
    static let name = "node"

    let context: KubeletContext
    let provider: StatsProvider
    let fields: StatsFields
    let isShort: Bool

    func make() async -> JSONValue {
        var node: JSONObject = ["nodeName": .string(self.context.node.name)]
        if let time = ProcessorTime.read() {
            let start = Instant(nanosecondsSinceEpoch: 0) + .seconds(time.startedAt)
            let rate = self.provider.rates.rate(
                of: Self.name,
                nanoseconds: time.nanoseconds,
                age: self.fields.now - start,
                now: self.context.clock.steady()
            )
            node["startTime"] = StatsFields.time(start)
            node["cpu"] = self.fields.cpu(nanoseconds: time.nanoseconds, rate: rate, psi: Self.psi(.cpu))
            node["systemContainers"] = .array(SystemContainer.allCases.compactMap { self.stats(of: $0, boot: start) })
        }
        let memory = NodeUsageReader.Memory.read()
        node["memory"] = memory.map(self.memory)
        node["swap"] = memory.flatMap(self.swap)
        guard !self.isShort else { return .object(node) }
        node["io"] = self.fields.io(psi: Self.psi(.io))
        node["network"] = Files.line("/proc/net/dev").flatMap { self.fields.network(Self.interfaces($0)) }
        if let usage = try? self.context.system.usage(ofFileSystemAt: self.context.configuration.rootDirectory) {
            node["fs"] = .object(self.fields.files(usage))
        }
        if let images = try? await self.context.cri.imageFileSystem() {
            let files = self.fields.files(
                bytes: images.usedBytes.value,
                inodes: images.inodesUsed.value,
                on: try? self.context.system.usage(ofFileSystemAt: images.fsId.mountpoint)
            )
            node["runtime"] = ["imageFs": .object(files), "containerFs": .object(files)]
        }
        if let reading = NodeUsageReader.processes() {
            node["rlimit"] = [
                "time": StatsFields.time(self.fields.now), "maxpid": .integer(reading.capacity),
                "curproc": .integer(reading.capacity - reading.available),
            ]
        }
        return .object(node)
    }

    /// Returns the machine's network interfaces, without loopback and the host side of containers' interfaces.
    static func interfaces(_ text: String) -> [NetworkCounters] {
        NetworkCounters.all(text).filter { interface in
            !["lo", "veth", "docker"].contains { interface.name.hasPrefix($0) }
        }
    }

    private func memory(_ memory: NodeUsageReader.Memory) -> JSONValue {
        let reading = memory.reading
        var fields: JSONObject = [
            "time": StatsFields.time(self.fields.now), "availableBytes": .integer(memory.availableBesideHugePages),
            "usageBytes": .integer(memory.used),
            "workingSetBytes": .integer(reading.capacity - reading.available),
        ]
        let counters = CgroupTable(path: "/proc/vmstat")
        fields["rssBytes"] = memory.fields["AnonPages"].map { .integer($0) }
        fields["pageFaults"] = counters["pgfault"].map(StatsFields.number)
        fields["majorPageFaults"] = counters["pgmajfault"].map(StatsFields.number)
        fields["psi"] = Self.psi(.memory)
        return .object(fields)
    }

    private func swap(_ memory: NodeUsageReader.Memory) -> JSONValue? {
        guard let total = memory.fields["SwapTotal"], let free = memory.fields["SwapFree"] else { return nil }
        return [
            "time": StatsFields.time(self.fields.now), "swapAvailableBytes": .integer(free),
            "swapUsageBytes": .integer(total - free),
        ]
    }

    private func stats(of container: SystemContainer, boot: Instant) -> JSONValue? {
        let layout = self.provider.cgroups
        guard let group = container.group(self.context.configuration, layout: layout) else { return nil }
        func psi(_ resource: PressureStall.Resource) -> JSONValue? {
            StatsFields.psi(PressureStall(resource, group: group, layout: layout))
        }
        let usage = CgroupUsage(group: group, layout: layout)
        // The cgroup may be older than the kubelet.
        let rate = self.provider.rates.rate(
            of: container.rawValue,
            nanoseconds: usage.cpuNanoseconds,
            age: self.fields.now - boot,
            now: self.context.clock.steady()
        )
        var stats: JSONObject = [
            "name": .string(container.rawValue),
            "startTime": StatsFields.time(container == .kubelet ? self.provider.startedAt : boot),
            "cpu": self.fields.cpu(nanoseconds: usage.cpuNanoseconds, rate: rate, psi: psi(.cpu)),
            "memory": self.fields.memory(usage, psi: psi(.memory)),
        ]
        if !self.isShort { stats["io"] = self.fields.io(psi: psi(.io)) }
        return .object(stats)
    }

    private static func psi(_ resource: PressureStall.Resource) -> JSONValue? {
        StatsFields.psi(PressureStall(ofMachine: resource))
    }
}
