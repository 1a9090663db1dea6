internal import Core
internal import Linux

/// The stats and metrics of containers and pods, read from cgroups, writable layers and network interfaces.
struct StatsCollector: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    /// The sizes of the containers' writable layers.
    let layers: DirectorySizes

    /// This is a little less than the ten seconds between two checks of the kubelet.
    private static let layerAgeMax = Duration.seconds(8)

    init(context: RuntimeContext, records: RecordStore) {
        self.context = context
        self.records = records
        self.layers = DirectorySizes(clock: context.clock, ageMax: Self.layerAgeMax) { layer in
            try? await BlockingWork.run(.walks) { DirectoryUsage.of(layer.path) }
        }
    }

    /// The stats of some containers, in their order.
    func stats(of containers: [ContainerRecord]) async throws -> [CRI.ContainerStats] {
        await self.measureLayers(of: containers)
        return try await BlockingWork.run { containers.map(self.readStats) }
    }

    /// The stats of some pods, in their order.
    func stats(of pods: [SandboxRecord]) async throws -> [CRI.PodSandboxStats] {
        await self.measureLayers(of: pods.flatMap(self.runningContainers))
        return try await BlockingWork.run { pods.map { self.readStats(of: $0, interfaces: self.interfaces(of: $0)) } }
    }

    /// The metrics of some pods and of their containers.
    func metrics(of pods: [SandboxRecord]) async throws -> [CRI.PodSandboxMetrics] {
        await self.measureLayers(of: pods.flatMap(self.runningContainers))
        return try await BlockingWork.run { pods.map(self.readMetrics) }
    }

    private func runningContainers(of pod: SandboxRecord) -> [ContainerRecord] {
        self.records.containers(ofSandbox: pod.id).filter { $0.state == .running }
    }

    private func measureLayers(of containers: [ContainerRecord]) async {
        await self.layers.refresh(containers.map { .init(self.layer(of: $0), of: BlockingWork.Pod($0)) })
    }

    private func layer(of record: ContainerRecord) -> String { self.context.paths.containerFiles(record.id) + "/upper" }

    /// The stats of a container, from its control group and its layer. Blocking.
    private func readStats(of record: ContainerRecord) -> CRI.ContainerStats {
        let time = self.context.now
        let usage = CgroupUsage(group: record.cgroup, layout: self.context.host.cgroups)
        let config = record.config
        let files = self.context.paths.containerFiles(record.id)
        let layer = self.layers[self.layer(of: record)]
        return CRI.ContainerStats {
            $0.attributes = CRI.ContainerAttributes {
                $0.id = record.id
                $0.metadata = config.metadata
                $0.labels = config.labels
                $0.annotations = config.annotations
            }
            $0.cpu = Self.cpu(usage, time)
            $0.memory = Self.memory(usage, time)
            if let psi = self.pressure(.cpu, of: record.cgroup) { $0.cpu.psi = psi }
            if let psi = self.pressure(.memory, of: record.cgroup) { $0.memory.psi = psi }
            if let psi = self.pressure(.io, of: record.cgroup) { $0.io = Self.io(psi, time) }
            $0.writableLayer = CRI.FilesystemUsage {
                // As with containerd, a layer that has not been measured yet has no time and no usage.
                $0.timestamp = layer?.time.nanosecondsSinceEpoch ?? 0
                $0.fsId = CRI.FilesystemIdentifier { $0.mountpoint = files }
                $0.usedBytes = Self.value(UInt64(clamping: layer?.usage.bytes ?? 0))
                $0.inodesUsed = Self.value(UInt64(clamping: layer?.usage.inodes ?? 0))
            }
        }
    }

    /// The stats of a pod whose interface counters have already been read. Blocking.
    private func readStats(of record: SandboxRecord, interfaces: [NetworkCounters]) -> CRI.PodSandboxStats {
        let time = self.context.now
        let usage = CgroupUsage(group: record.cgroupParent, layout: self.context.host.cgroups)
        let config = record.config
        return CRI.PodSandboxStats {
            $0.attributes = CRI.PodSandboxAttributes {
                $0.id = record.id
                $0.metadata = config.metadata
                $0.labels = config.labels
                $0.annotations = config.annotations
            }
            $0.linux = CRI.LinuxPodSandboxStats {
                $0.cpu = Self.cpu(usage, time)
                $0.memory = Self.memory(usage, time)
                if let psi = self.pressure(.cpu, of: record.cgroupParent) { $0.cpu.psi = psi }
                if let psi = self.pressure(.memory, of: record.cgroupParent) { $0.memory.psi = psi }
                if let psi = self.pressure(.io, of: record.cgroupParent) { $0.io = Self.io(psi, time) }
                $0.network = Self.network(interfaces, time)
                $0.process = CRI.ProcessUsage {
                    $0.timestamp = time
                    $0.processCount = Self.value(usage.processes)
                }
                $0.containers = self.runningContainers(of: record).map(self.readStats)
            }
        }
    }

    /// The counters of the pod's interfaces; of pods on the host's network nothing is known. Blocking.
    private func interfaces(of record: SandboxRecord) -> [NetworkCounters] {
        guard record.isReady, record.network != nil else { return [] }
        // A pod that is just being stopped no longer has interfaces.
        let path = self.context.paths.networkNamespace(record.id)
        return ((try? NetworkCounters.read(networkNamespace: path)) ?? []).filter { $0.name != "lo" }
    }

    /// The metrics of a pod and of its containers. Blocking.
    private func readMetrics(of record: SandboxRecord) -> CRI.PodSandboxMetrics {
        let interfaces = self.interfaces(of: record)
        let stats = self.readStats(of: record, interfaces: interfaces).linux
        let metadata = record.config.metadata
        let usage = MetricFamily.Usage(
            cpu: stats.cpu,
            memory: stats.memory,
            network: interfaces,
            processes: stats.process.processCount.value
        )
        let owner = ["", record.id, "", "", metadata.namespace, metadata.name]
        return CRI.PodSandboxMetrics {
            $0.podSandboxId = record.id
            $0.metrics = MetricFamily.all.flatMap { $0.metrics(of: usage, owner: owner) }
            $0.containerMetrics = stats.containers.map { stats in
                let id = stats.attributes.id
                let image = self.records.containers[id]?.imageReference ?? ""
                let owner = [stats.attributes.metadata.name, id, image, id, metadata.namespace, metadata.name]
                let usage = MetricFamily.Usage(cpu: stats.cpu, memory: stats.memory, layer: stats.writableLayer)
                return CRI.ContainerMetrics {
                    $0.containerId = id
                    $0.metrics = MetricFamily.all.flatMap { $0.metrics(of: usage, owner: owner) }
                }
            }
        }
    }

    private static func network(_ interfaces: [NetworkCounters], _ time: Int64) -> CRI.NetworkUsage {
        let usages = interfaces.map { interface in
            CRI.NetworkInterfaceUsage {
                $0.name = interface.name
                $0.rxBytes = Self.value(interface.received.bytes)
                $0.rxErrors = Self.value(interface.received.errors)
                $0.txBytes = Self.value(interface.sent.bytes)
                $0.txErrors = Self.value(interface.sent.errors)
            }
        }
        return CRI.NetworkUsage {
            $0.timestamp = time
            if let first = usages.first { $0.defaultInterface = first }
            $0.interfaces = Array(usages.dropFirst())
        }
    }

    private static func cpu(_ usage: CgroupUsage, _ time: Int64) -> CRI.CpuUsage {
        CRI.CpuUsage {
            $0.timestamp = time
            $0.usageCoreNanoSeconds = Self.value(usage.cpuNanoseconds)
        }
    }

    private static func memory(_ usage: CgroupUsage, _ time: Int64) -> CRI.MemoryUsage {
        CRI.MemoryUsage {
            $0.timestamp = time
            $0.usageBytes = Self.value(usage.memoryBytes)
            $0.workingSetBytes = Self.value(usage.workingSetBytes)
            $0.rssBytes = Self.value(usage.anonymousBytes)
            $0.pageFaults = Self.value(usage.pageFaults)
            $0.majorPageFaults = Self.value(usage.majorPageFaults)
            if let limit = usage.memoryLimit {
                $0.availableBytes = Self.value(limit > usage.workingSetBytes ? limit - usage.workingSetBytes : 0)
            }
        }
    }

    private static func io(_ psi: CRI.PsiStats, _ time: Int64) -> CRI.IoUsage {
        CRI.IoUsage {
            $0.timestamp = time
            $0.psi = psi
        }
    }

    /// A cgroup's pressure stall information; nil if the kernel does not keep it. Blocking.
    private func pressure(_ resource: PressureStall.Resource, of group: String) -> CRI.PsiStats? {
        guard let stall = PressureStall(resource, group: group, layout: self.context.host.cgroups) else { return nil }
        func data(_ times: PressureStall.Times) -> CRI.PsiData {
            CRI.PsiData {
                $0.total = times.nanoseconds
                $0.avg10 = times.average10
                $0.avg60 = times.average60
                $0.avg300 = times.average300
            }
        }
        return CRI.PsiStats {
            $0.some = data(stall.some)
            $0.full = data(stall.full)
        }
    }

    private static func value(_ number: UInt64) -> CRI.UInt64Value { CRI.UInt64Value { $0.value = number } }
}
