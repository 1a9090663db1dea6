internal import Core
internal import KubernetesAPI
internal import Linux

/// The usage of one running container, or of a pod, at a scrape.
struct UsageReading: Sendable {
    var namespace: String
    var podName: String
    var podUID: String
    /// Nil for a pod.
    var container: CRI.Container?
    /// Nil if it has none on the host, as in a virtual machine.
    var cgroup: String?
    /// One of its processes.
    var pid: Int64?
    var cpuNanoseconds: UInt64 = 0
    var memoryBytes: UInt64 = 0
    var workingSetBytes: UInt64 = 0
    var anonymousBytes: UInt64 = 0
    /// The size of a container's writable layer, if the runtime was asked for its stats.
    var diskBytes: UInt64?

    /// Returns the readings of all running containers and their pods. Cgroups are read directly, since the runtime's
    /// stats cost several times as much. It is asked only for what has no cgroup, and for the writable layers.
    static func all(_ provider: StatsProvider, withLayers: Bool) async throws -> [UsageReading] {
        let cri = provider.context.cri
        let running = try await cri.listContainers().filter { $0.state == .containerRunning }.map {
            ($0.id, UsageReading($0))
        }
        let places = await provider.processes.places(of: running.map { ($0, $1.podUID) }, cri: cri)
        var containers = [String: UsageReading]()
        var pods = [String: UsageReading]()
        for (id, var reading) in running {
            reading.cgroup = places[id]?.cgroup
            reading.pid = places[id]?.pid
            containers[id] = reading
            reading.container = nil
            reading.cgroup = places[id]?.podCgroup
            if pods[reading.podUID]?.cgroup == nil { pods[reading.podUID] = reading }
        }
        var told: [UsageReading] = []
        if withLayers || containers.values.contains(where: { $0.cgroup == nil }) {
            for stats in try await cri.listContainerStats() {
                guard var reading = containers.removeValue(forKey: stats.attributes.id) else { continue }
                reading.diskBytes = stats.writableLayer.usedBytes.value
                told.append(reading.with(stats.cpu, stats.memory))
            }
        }
        if pods.values.contains(where: { $0.cgroup == nil }) {
            for stats in try await cri.listPodSandboxStats() {
                guard let reading = pods.removeValue(forKey: stats.attributes.metadata.uid) else { continue }
                told.append(reading.with(stats.linux.cpu, stats.linux.memory))
            }
        }
        let rest = Array(containers.values) + pods.values
        return told + (try await FileThreads.run { rest.compactMap { $0.measured(in: provider.cgroups) } })
    }

    private init(_ container: CRI.Container) {
        let labels = container.labels
        self.namespace = labels[KubernetesLabel.podNamespace] ?? ""
        self.podName = labels[KubernetesLabel.podName] ?? ""
        self.podUID = labels[KubernetesLabel.podUID] ?? ""
        self.container = container
    }

    private func with(_ cpu: CRI.CpuUsage, _ memory: CRI.MemoryUsage) -> UsageReading {
        var reading = self
        reading.cpuNanoseconds = cpu.usageCoreNanoSeconds.value
        reading.memoryBytes = memory.usageBytes.value
        reading.workingSetBytes = memory.workingSetBytes.value
        reading.anonymousBytes = memory.rssBytes.value
        return reading
    }

    /// Reads the cgroup; nil if it is gone. Blocking.
    private func measured(in layout: CgroupLayout) -> UsageReading? {
        guard let usage = self.cgroup.map({ CgroupUsage(group: $0, layout: layout) }), usage.cpuNanoseconds > 0 else {
            return nil
        }
        var reading = self
        reading.cpuNanoseconds = usage.cpuNanoseconds
        reading.memoryBytes = usage.memoryBytes
        reading.workingSetBytes = usage.workingSetBytes
        reading.anonymousBytes = usage.anonymousBytes
        return reading
    }
}
