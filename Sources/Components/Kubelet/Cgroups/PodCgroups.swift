internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Synchronization

/// Keeps the control groups of pods, in which what they ask for counts against other pods: one for all, in it one each
/// for burstable and best-effort pods, and a group a pod. State: `Mutex`.
final class PodCgroups: Sendable {
    private let configuration: Kubelet.Configuration
    private let machine: MachineFacts
    private let writer: any CgroupWriter
    private let logger: Logger
    /// The milli-CPUs that burstable pods ask for, by their uids.
    private let demands = Mutex<[String: Int64]>([:])
    /// Writes about the groups of classes go one after the other, so that the last says what is true.
    private let writes = KeyedLock()

    init(
        _ configuration: Kubelet.Configuration,
        machine: MachineFacts,
        writer: any CgroupWriter,
        logger: Logger
    ) {
        self.configuration = configuration
        self.machine = machine
        self.writer = writer
        self.logger = logger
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
        // Whatever is above the pods weighs as much as they do: with the kernel's weight, that of one process, it would
        // hold them all down.
        for group in missing.reversed() { try await self.writer.set(settings, of: group) }
        try await self.writer.set(
            .quality(milliCPU: 0, pageSizes: self.pageSizes),
            of: self.pods.quality(.bestEffort)
        )
        try await self.weigh()
    }

    /// Holds all pods together to what is theirs, as it is configured now. Fails while they use more memory than that.
    func holdPods() async throws {
        do {
            try await self.writer.set(.pods(on: self.machine, self.configuration), of: self.pods)
        } catch {
            throw OperationError("Failed to update Node Allocatable Limits \(self.pods.quoted): \(error)")
        }
    }

    /// Holds a group outside of pods to what is reserved for it.
    func hold(_ path: String, to settings: CgroupSettings) async throws {
        let group = CgroupName(path: path)
        guard await self.writer.exists(group) else { throw OperationError("\(group.quoted) cgroup does not exist") }
        try await self.writer.set(settings, of: group)
    }

    // MARK: Pods

    /// Counts a pod in from now on.
    func admit(_ pod: CoreV1.Pod) async {
        guard QualityOfService.of(pod.spec) == .burstable else { return }
        let request = PodResources.requests(of: pod.spec)["cpu"]?.milliValue ?? 0
        let milliCPU = min(request, ContainerResources.milliCPUMax)
        let old = self.demands.withLock { $0.updateValue(milliCPU, forKey: pod.metadata.uid) }
        if old != milliCPU { await self.reweigh() }
    }

    /// Counts a pod out; one that was not in is no error.
    func release(uid: String) async {
        if self.demands.withLock({ $0.removeValue(forKey: uid) }) != nil { await self.reweigh() }
    }

    /// Makes the group that a pod's sandbox will be in, unless it is there.
    func make(for pod: CoreV1.Pod) async throws {
        let group = CgroupName.pod(pod, self.configuration)
        guard await !self.writer.exists(group) else { return }
        do {
            try await self.writer.set(.pod(pod, self.configuration, pageSizes: self.pageSizes), of: group)
        } catch {
            throw OperationError("failed to create container for \(group) : \(error)")
        }
    }

    /// Holds the group of a pod to what the pod has by now, after `update` has done so with its containers. Meanwhile
    /// the group is held to nothing: none of them may ever have more than their pod.
    func resize(_ pod: CoreV1.Pod, _ update: () async throws -> Void) async throws {
        let group = CgroupName.pod(pod, self.configuration)
        let settings = CgroupSettings.pod(pod, self.configuration, pageSizes: self.pageSizes)
        var loose = CgroupSettings()
        if settings.cpuQuotaMicroseconds != nil { loose.cpuQuotaMicroseconds = -1 }
        if settings.memoryBytes != nil { loose.memoryBytes = .max }
        try await self.writer.set(loose, of: group)
        try await update()
        try await self.writer.set(settings, of: group)
        await self.admit(pod)
    }

    /// Removes the group of a pod that has ended. One that cannot be removed holds nothing back.
    func remove(_ pod: CoreV1.Pod) async { await self.remove(CgroupName.pod(pod, self.configuration)) }

    /// Removes the groups of pods that nobody knows any more.
    func removeAll(but isKnown: (String) -> Bool) async {
        let classes = QualityOfService.allCases.map(self.pods.quality)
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
            try await self.writer.remove(group)
        } catch {
            self.logger.warning(
                "failed to remove pod cgroup",
                metadata: [LogKey.path: "\(group.path(self.configuration.cgroupDriver))", LogKey.error: "\(error)"]
            )
        }
    }

    // MARK: Burstable pods

    /// Gives burstable pods together the weight of what they ask for.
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
