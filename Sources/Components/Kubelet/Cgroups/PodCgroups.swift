internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Synchronization

/// Maintains the cgroups that weigh pods' requests against each other: one for all pods, within it one each for
/// Burstable and BestEffort pods, and one per pod. State: `Mutex`.
final class PodCgroups: Sendable {
    private let configuration: Kubelet.Configuration
    private let machine: MachineFacts
    private let writer: any CgroupWriter
    private let logger: Logger
    /// The times of the operations on pods' cgroups, by their type.
    private let durations: Metric<Histogram>
    /// The milli-CPUs that burstable pods ask for, by their uids.
    private let demands = Mutex<[String: Int64]>([:])
    /// Serializes writes to the QoS cgroups, so that the last write has the current value.
    private let writes = KeyedLock()

    init(
        _ configuration: Kubelet.Configuration,
        machine: MachineFacts,
        writer: any CgroupWriter,
        logger: Logger,
        metrics: MetricRegistry = MetricRegistry()
    ) {
        self.configuration = configuration
        self.machine = machine
        self.writer = writer
        self.logger = logger
        self.durations = metrics.histogram(
            "kubelet_cgroup_manager_duration_seconds",
            help: "Time of an operation on a pod's cgroup.",
            labels: ["operation_type"],
            bounds: Histogram.standardBounds
        )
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

    /// Adds a Burstable pod's CPU request to the weight of the Burstable cgroup.
    func admit(_ pod: CoreV1.Pod) async {
        guard CoreV1.PodQOSClass.of(pod.spec) == .burstable else { return }
        let request = PodResources.requests(of: pod.spec)["cpu"]?.milliValue ?? 0
        let milliCPU = min(request, ContainerResources.milliCPUMax)
        let old = self.demands.withLock { $0.updateValue(milliCPU, forKey: pod.metadata.uid) }
        if old != milliCPU { await self.reweigh() }
    }

    /// Removes a pod's CPU request from the weight of the Burstable cgroup. An unknown pod is not an error.
    func release(uid: String) async {
        if self.demands.withLock({ $0.removeValue(forKey: uid) }) != nil { await self.reweigh() }
    }

    /// Makes the group that a pod's sandbox will be in, unless it is there.
    func make(for pod: CoreV1.Pod) async throws {
        let group = CgroupName.pod(pod, self.configuration)
        guard await !self.writer.exists(group) else { return }
        do {
            let settings = CgroupSettings.pod(pod, self.configuration, pageSizes: self.pageSizes)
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
        let settings = CgroupSettings.pod(pod, self.configuration, pageSizes: self.pageSizes)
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

    // MARK: Burstable pods

    /// Sets the CPU shares of the Burstable cgroup from its pods' total CPU request.
    private func weigh() async throws {
        try await self.writes.with("burstable") {
            let milliCPU = self.demands.withLock { $0.values.reduce(0, +) }
            try await self.writer.set(
                .quality(milliCPU: milliCPU, pageSizes: self.pageSizes),
                of: self.pods.quality(.burstable)
            )
        }
    }

    private func reweigh() async {
        do {
            try await self.weigh()
        } catch {
            self.logger.warning("failed to update Burstable QoS cgroup", metadata: [LogKey.error: "\(error)"])
        }
    }
}
