internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Synchronization

/// Maintains the cgroups that weigh pods' requests against each other: one for all pods, within it one each for
/// Burstable and BestEffort pods, and one per pod. State: `Mutex`.
final class PodCgroups: Sendable {
    /// A pod's claim on the cgroups above its own.
    private struct Demand: Equatable {
        /// Only the request of a Burstable pod counts.
        var milliCPU: Int64 = 0
        var memoryMinBytes: Int64 = 0
        var memoryLowBytes: Int64 = 0
    }

    private let configuration: Kubelet.Configuration
    private let machine: MachineFacts
    /// Nil on cgroup v1.
    private let memoryQoS: MemoryQoS?
    private let writer: any CgroupWriter
    private let logger: Logger
    /// The times of the operations on pods' cgroups, by their type.
    private let durations: Metric<Histogram>
    private let memoryMin: Metric<Int>
    private let memoryLow: Metric<Int>
    /// By the pods' UIDs, without the pods that demand nothing.
    private let demands = Mutex<[String: Demand]>([:])
    /// Serializes writes to the QoS cgroups, so that the last write has the current value.
    private let writes = KeyedLock()

    init(
        _ configuration: Kubelet.Configuration,
        machine: MachineFacts,
        memoryQoS: MemoryQoS? = nil,
        writer: any CgroupWriter,
        logger: Logger,
        metrics: MetricRegistry = MetricRegistry()
    ) {
        self.configuration = configuration
        self.machine = machine
        self.memoryQoS = memoryQoS
        self.writer = writer
        self.logger = logger
        self.durations = metrics.histogram(
            "kubelet_cgroup_manager_duration_seconds",
            help: "Time of an operation on a pod's cgroup.",
            labels: ["operation_type"],
            bounds: Histogram.standardBounds
        )
        let prefix = "kubelet_memory_qos_node_memory"
        self.memoryMin = metrics.gauge("\(prefix)_min_bytes", help: "Protected memory of Guaranteed pods.")
        self.memoryLow = metrics.gauge("\(prefix)_low_bytes", help: "Protected memory of Burstable pods.")
    }

    /// The group of all pods.
    private var pods: CgroupName { CgroupName.pods(self.configuration) }

    private var pageSizes: [String] {
        self.machine.hugePagesBytes.keys.compactMap { ContainerResources.hugePageSize("hugepages-" + $0) }.sorted()
    }

    /// Makes the groups that all pods are in. To be called before any pod is made.
    func start() async throws {
        let settings = CgroupSettings.pods(on: self.machine, self.configuration)
        var missing: [CgroupName] = []
        var next: CgroupName? = self.pods
        while let group = next, !group.words.isEmpty, await !self.writer.exists(group) {
            missing.append(group)
            next = group.parent
        }
        // New ancestors get the same weight as the pods' cgroup. The kernel's default weight is that of one process,
        // and would throttle all pods.
        for group in missing.reversed() { try await self.writer.set(settings, of: group) }
        try await self.writer.set(
            .quality(milliCPU: 0, pageSizes: self.pageSizes),
            of: self.pods.quality(.bestEffort)
        )
        try await self.weigh()
        guard self.memoryQoS?.reservation == MemoryReservation.none else { return }
        do {
            // An earlier kubelet may have protected memory. Without these groups, the pods' own protection is void.
            try await self.protect(minBytes: 0, lowBytes: 0)
        } catch {
            self.logger.warning("failed to clear memory protection", metadata: [LogKey.error: "\(error)"])
        }
    }

    /// Limits the cgroup of all pods to the configured node allocatable. Fails while the pods use more memory than
    /// that.
    func holdPods() async throws {
        do {
            try await self.writer.set(.pods(on: self.machine, self.configuration), of: self.pods)
        } catch {
            throw OperationError("Failed to update Node Allocatable Limits \(self.pods.quoted): \(error)")
        }
    }

    /// Applies reserved-resource limits to an existing cgroup outside that of the pods.
    func hold(_ path: String, to settings: CgroupSettings) async throws {
        let group = CgroupName(path: path)
        guard await self.writer.exists(group) else { throw OperationError("\(group.quoted) cgroup does not exist") }
        try await self.writer.set(settings, of: group)
    }

    // MARK: Pods

    /// Adds a pod's requests to the weight and the protected memory of the cgroups above its own.
    func admit(_ pod: CoreV1.Pod) async {
        let levels = self.memoryQoS?.levels(of: pod) ?? MemoryQoS.Levels()
        var demand = Demand(memoryMinBytes: levels.minBytes, memoryLowBytes: levels.lowBytes)
        if CoreV1.PodQOSClass.of(pod) == .burstable {
            let request = PodResources.requests(of: pod.spec)["cpu"]?.milliValue ?? 0
            demand.milliCPU = min(request, ContainerResources.milliCPUMax)
        }
        let new = demand == Demand() ? nil : demand
        if self.demands.withLock({ exchange(&$0[pod.metadata.uid], with: new) }) != new { await self.reweigh() }
    }

    /// Takes a pod's requests out of the cgroups above its own. An unknown pod is not an error.
    func release(uid: String) async {
        if self.demands.withLock({ $0.removeValue(forKey: uid) }) != nil { await self.reweigh() }
    }

    /// Makes the group that a pod's sandbox will be in, unless it is there.
    func make(for pod: CoreV1.Pod) async throws {
        let group = CgroupName.pod(pod, self.configuration)
        guard await !self.writer.exists(group) else { return }
        do {
            var settings = CgroupSettings.pod(pod, self.configuration, pageSizes: self.pageSizes)
            if let levels = self.memoryQoS?.levels(of: pod), levels != MemoryQoS.Levels() { settings.apply(levels) }
            try await self.durations.time(for: ["create"]) { try await self.writer.set(settings, of: group) }
        } catch {
            throw OperationError("failed to create container for \(group) : \(error)")
        }
    }

    /// The bytes of memory that a pod uses; nil if they cannot be read.
    func memoryUsage(of pod: CoreV1.Pod) async -> Int64? {
        await self.writer.memoryUsage(of: CgroupName.pod(pod, self.configuration))
    }

    /// Applies a pod's new resources to its cgroup, and has `update` resize its containers.
    ///
    /// Cgroup v1 refuses any change that would put a container's CPU quota above its pod's. So the pod's cgroup goes
    /// first, as an increase needs, and last if the kernel refuses that. The pod is never without its limits.
    func resize(_ pod: CoreV1.Pod, _ update: () async throws -> Void) async throws {
        let group = CgroupName.pod(pod, self.configuration)
        var settings = CgroupSettings.pod(pod, self.configuration, pageSizes: self.pageSizes)
        if let levels = self.memoryQoS?.levels(of: pod) { settings.apply(levels) }
        func set() async throws {
            try await self.durations.time(for: ["update"]) { try await self.writer.set(settings, of: group) }
        }
        let isSet = (try? await set()) != nil
        try await update()
        if !isSet { try await set() }
        await self.admit(pod)
    }

    /// Removes the cgroup of a pod that has ended. A failure is only logged.
    func remove(_ pod: CoreV1.Pod) async { await self.remove(CgroupName.pod(pod, self.configuration)) }

    /// Removes the cgroups of pods that the kubelet no longer knows.
    func removeAll(but isKnown: (String) -> Bool) async {
        let classes = [.guaranteed, .burstable, .bestEffort].map(self.pods.quality)
        for group in classes {
            for name in await self.writer.directories(in: group).sorted() {
                guard let uid = CgroupName.podUID(ofDirectory: name, self.configuration.cgroupDriver), !isKnown(uid)
                else { continue }
                await self.remove(group.pod(uid: uid))
            }
        }
    }

    private func remove(_ group: CgroupName) async {
        do {
            try await self.durations.time(for: ["destroy"]) { try await self.writer.remove(group) }
        } catch {
            self.logger.warning(
                "failed to remove pod cgroup",
                metadata: [LogKey.path: "\(group.path(self.configuration.cgroupDriver))", LogKey.error: "\(error)"]
            )
        }
    }

    // MARK: QoS classes

    /// Sets the CPU shares of the Burstable cgroup, and the protected memory, from the pods' total requests.
    private func weigh() async throws {
        try await self.writes.with("burstable") {
            let demands = self.demands.withLock { Array($0.values) }
            func total(_ amount: (Demand) -> Int64) -> Int64 { demands.reduce(0) { $0.plus(amount($1)) } }
            try await self.writer.set(
                .quality(milliCPU: total(\.milliCPU), pageSizes: self.pageSizes),
                of: self.pods.quality(.burstable)
            )
            guard self.memoryQoS?.reservation == .tiered else { return }
            try await self.protect(minBytes: total(\.memoryMinBytes), lowBytes: total(\.memoryLowBytes))
        }
    }

    /// Covers the pods' protected memory in the cgroups above them, since none has more protection than its parent.
    private func protect(minBytes: Int64, lowBytes: Int64) async throws {
        let all = CgroupSettings(memoryMinBytes: minBytes.plus(lowBytes), memoryLowBytes: lowBytes)
        if self.configuration.ownsCgroupRoot, let root = self.pods.parent { try await self.writer.set(all, of: root) }
        try await self.writer.set(all, of: self.pods)
        try await self.writer.set(CgroupSettings(memoryLowBytes: lowBytes), of: self.pods.quality(.burstable))
        self.memoryMin.set(Int(clamping: minBytes))
        self.memoryLow.set(Int(clamping: lowBytes))
    }

    private func reweigh() async {
        do {
            try await self.weigh()
        } catch {
            self.logger.warning("failed to update QoS cgroups", metadata: [LogKey.error: "\(error)"])
        }
    }
}
