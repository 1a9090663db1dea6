internal import Core
internal import KubernetesAPI
internal import Linux

/// `/metrics/cadvisor`: the usage of running containers and of their pods, under cAdvisor's metric names.
struct ContainerMetrics {
    /// The usage of one container, or of a pod (with an empty container name).
    private struct Reading: Sendable {
        var labels: String
        var usage: UsageReading
        var details: CgroupDetails?
        /// Only pods have interfaces.
        var network: [NetworkCounters] = []
    }

    let provider: StatsProvider
    let pods: [CoreV1.Pod]

    private var context: KubeletContext { self.provider.context }

    func add(to writer: inout MetricsWriter) async {
        let readings = try? await self.readings()
        let help = "1 if the usage of containers could not be read."
        writer.add("container_scrape_error", .gauge, help, readings == nil ? 1 : 0)
        self.addUsage(readings ?? [], to: &writer)
        Self.addDisks(readings ?? [], to: &writer)
        Self.addNetwork(readings ?? [], to: &writer)
        writer.add("machine_cpu_cores", .gauge, "CPU cores of the machine.", self.context.node.cpuCores)
        writer.add("machine_memory_bytes", .gauge, "Memory of the machine.", self.context.node.memoryBytes)
    }

    // MARK: Writing

    private func addUsage(_ readings: [Reading], to writer: inout MetricsWriter) {
        func add<Value: MetricsWriter.Number>(_ name: String, _ help: String, value: (Reading) -> Value?) {
            let values = readings.compactMap { reading in value(reading).map { (reading.labels, $0) } }
            writer.add("container_" + name, name.hasSuffix("_total") ? .counter : .gauge, help, values)
        }
        let times = readings.map { ($0.labels + ",cpu=\"total\"", Double($0.usage.cpuNanoseconds) / 1e9) }
        writer.add("container_cpu_usage_seconds_total", .counter, "CPU time, in seconds.", times)
        add("cpu_cfs_periods_total", "Periods in which the CPU limit applied.") { $0.details?.periods }
        add("cpu_cfs_throttled_periods_total", "Periods with throttling.") { $0.details?.throttledPeriods }
        add("cpu_cfs_throttled_seconds_total", "Time of throttling.") { $0.details?.throttledSeconds }
        add("fs_usage_bytes", "Bytes of the writable layer.") { $0.usage.diskBytes }
        let now = self.context.clock.now().secondsSinceEpoch
        add("last_seen", "Sample time, in Unix seconds.") { _ in now }
        add("memory_cache", "Page cache, in bytes.") { $0.details?.cacheBytes }
        add("memory_rss", "RSS, in bytes.") { $0.usage.anonymousBytes }
        add("memory_swap", "Swap space in use, in bytes.") { $0.details?.swapBytes }
        add("memory_usage_bytes", "Memory in use, of whatever kind.") { $0.usage.memoryBytes }
        add("memory_working_set_bytes", "The working set.") { $0.usage.workingSetBytes }
        for resource in PressureStall.Resource.allCases where self.provider.cgroups.isUnified {
            add("pressure_\(resource.rawValue)_stalled_seconds_total", "Time in which all tasks waited.") {
                ($0.details?.pressures[resource]).map { Double($0.full.nanoseconds) / 1e9 }
            }
            add("pressure_\(resource.rawValue)_waiting_seconds_total", "Time in which any task waited.") {
                ($0.details?.pressures[resource]).map { Double($0.some.nanoseconds) / 1e9 }
            }
        }
        add("spec_cpu_period", "Period of the CPU limit, in microseconds.") { $0.details?.periodMicroseconds }
        add("spec_cpu_quota", "CPU time in each period, in microseconds.") { $0.details?.quotaMicroseconds }
        add("spec_cpu_shares", "CPU shares.") { $0.details?.shares }
        add("spec_memory_limit_bytes", "The memory limit, or 0.") { $0.details?.memoryLimitBytes }
        add("start_time_seconds", "Start time, in Unix seconds.") {
            $0.usage.container.map { $0.createdAt / 1_000_000_000 }
        }
        add("threads", "Threads.") { $0.details?.threads }
    }

    private static func addDisks(_ readings: [Reading], to writer: inout MetricsWriter) {
        var devices: [String: String] = [:]
        var disks: [(labels: String, disk: CgroupDetails.Disk)] = []
        for reading in readings {
            for (number, disk) in reading.details?.disks ?? [:] {
                let device = devices[number] ?? MetricsWriter.label("device", Self.path(ofDevice: number))
                devices[number] = device
                disks.append((reading.labels + "," + device, disk))
            }
        }
        func add(_ name: String, _ help: String, value: (CgroupDetails.Disk) -> UInt64) {
            writer.add("container_fs_\(name)_total", .counter, help, disks.map { ($0.labels, value($0.disk)) })
        }
        add("reads_bytes", "Bytes read.") { $0.readBytes }
        add("reads", "Completed reads.") { $0.reads }
        add("writes_bytes", "Bytes written.") { $0.writtenBytes }
        add("writes", "Completed writes.") { $0.writes }
    }

    private static func path(ofDevice number: String) -> String {
        Files.linkTarget("/sys/dev/block/\(number)")?.split(separator: "/").last.map { "/dev/\($0)" } ?? number
    }

    private static func addNetwork(_ readings: [Reading], to writer: inout MetricsWriter) {
        let interfaces = readings.flatMap { reading in
            reading.network.map { (reading.labels + "," + MetricsWriter.label("interface", $0.name), $0) }
        }
        for verb in ["receive", "transmit"] {
            func add(_ name: String, _ help: String, value: (NetworkCounters.Direction) -> UInt64) {
                let values = interfaces.map { ($0.0, value(verb == "receive" ? $0.1.received : $0.1.sent)) }
                writer.add("container_network_\(verb)_\(name)_total", .counter, help, values)
            }
            add("bytes", "Bytes.") { $0.bytes }
            add("errors", "Errors.") { $0.errors }
            add("packets_dropped", "Packets that were dropped.") { $0.drops }
            add("packets", "Packets.") { $0.packets }
        }
    }

    // MARK: Reading

    /// The readings in the order of their labels, so that the writer has little to sort for each family.
    private func readings() async throws -> [Reading] {
        let usages = try await UsageReading.all(self.provider, withLayers: true)
        let onHostNetwork = Set(self.pods.filter { $0.spec.hostNetwork }.map { $0.metadata.uid })
        return try await FileThreads.run { [layout = self.provider.cgroups] in
            usages.map { Self.reading($0, layout: layout, hasNetwork: !onHostNetwork.contains($0.podUID)) }.sorted {
                $0.labels < $1.labels
            }
        }
    }

    /// Adds what only this page has to a reading. Blocking.
    private static func reading(_ usage: UsageReading, layout: CgroupLayout, hasNetwork: Bool) -> Reading {
        let container = usage.container ?? CRI.Container()
        let labels = MetricsWriter.labels([
            "container": container.metadata.name, "id": usage.cgroup ?? container.id, "image": container.image.image,
            "name": container.id, "namespace": usage.namespace, "pod": usage.podName,
        ])
        var reading = Reading(labels: labels, usage: usage)
        reading.details = usage.cgroup.map { CgroupDetails(group: $0, layout: layout) }
        if usage.container == nil, hasNetwork, let pid = usage.pid {
            reading.network = NetworkCounters.all(Files.line("/proc/\(pid)/net/dev") ?? "").filter { $0.name != "lo" }
        }
        return reading
    }
}
