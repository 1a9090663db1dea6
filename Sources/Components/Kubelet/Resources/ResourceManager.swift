internal import Core
internal import KubernetesAPI

/// Allocates exclusive resources to pods at admission: devices and exclusive CPUs, aligned to the same NUMA nodes as
/// far as the topology policy requires.
struct ResourceManager: Sendable {
    let devices: DeviceManager
    /// The CPU manager; nil under the policy `none`, where all containers share all CPUs.
    let cpus: CPUManager?
    let policy: TopologyPolicy
    let scope: TopologyPolicy.Scope
    /// The machine's NUMA nodes.
    let nodes: [Int]

    /// Allocates what a pod's containers request.
    /// - Returns: the reason to reject the pod; nil if it is admitted.
    func admit(_ pod: CoreV1.Pod) async -> PodEnd? {
        let pod = pod.withoutClaimedResources
        let containers = pod.spec.initContainers + pod.spec.containers
        let concerned = containers.filter { self.devices.concerns($0) || self.request(of: $0, in: pod) > 0 }
        guard !concerned.isEmpty else { return nil }
        do {
            var common: NUMAMask?
            if self.scope == .pod, self.policy != .none {
                let (hint, isAdmitted) = self.policy.decide(self.hints(for: pod), nodes: self.nodes)
                guard isAdmitted else { return await self.refuse(pod) }
                common = hint.nodes
            }
            for container in concerned {
                var nodes = common
                if self.scope == .container {
                    let hints = self.hints(for: container, in: pod)
                    let (hint, isAdmitted) = self.policy.decide(hints, nodes: self.nodes)
                    guard isAdmitted else { return await self.refuse(pod) }
                    nodes = hint.nodes
                }
                let count = self.request(of: container, in: pod)
                try self.cpus?.allocate(count, to: container.name, of: pod, from: nodes)
                try await self.devices.allocate(to: container, of: pod, from: nodes)
            }
            return nil
        } catch {
            await self.release(uid: pod.metadata.uid)
            return .rejection("UnexpectedAdmissionError", "Allocate failed due to \(error), which is unexpected")
        }
    }

    private func refuse(_ pod: CoreV1.Pod) async -> PodEnd {
        await self.release(uid: pod.metadata.uid)
        return .rejection("TopologyAffinityError", "Resources cannot be allocated with Topology locality")
    }

    private func request(of container: CoreV1.Container, in pod: CoreV1.Pod) -> Int {
        self.cpus == nil ? 0 : CPUManager.request(of: container, in: pod)
    }

    // MARK: Topology

    private func hints(for container: CoreV1.Container, in pod: CoreV1.Pod) -> [[TopologyHint]] {
        let count = self.request(of: container, in: pod)
        let ofCPUs = self.cpus?.hints(for: count, pod: pod, container: container.name)
        return [ofCPUs].compactMap(\.self) + self.devices.hints(for: pod, container, nodes: self.nodes)
    }

    /// The topology hints for pod scope: as if one container requested the most that the pod needs at a time.
    private func hints(for pod: CoreV1.Pod) -> [[TopologyHint]] {
        func most(_ amount: (CoreV1.Container) -> Int64) -> Int64 {
            let passing = PodLifecycle.passing(pod.spec).map(amount).max() ?? 0
            let sidecars = pod.spec.initContainers.filter(\.isSidecar)
            return max(passing, (sidecars + pod.spec.containers).map(amount).reduce(Int64(0)) { $0.plus($1) })
        }
        let names = Set((pod.spec.initContainers + pod.spec.containers).flatMap { $0.resources.limits.keys })
        var whole = CoreV1.Container { $0.name = "" }
        for name in names where DeviceManager.isExtended(name) {
            let count = most { $0.resources.limits[name]?.amount.value ?? 0 }
            whole.resources.limits[name] = Resource.Quantity(Quantity(count))
        }
        let count = Int(most { Int64(self.request(of: $0, in: pod)) })
        let ofCPUs = self.cpus?.hints(for: count, pod: pod, container: nil)
        return [ofCPUs].compactMap(\.self) + self.devices.hints(for: pod, whole, nodes: self.nodes)
    }

    // MARK: Taking back

    /// Frees a pod's CPUs and devices. A pod without any is not an error.
    func release(uid: String) async {
        self.cpus?.release(uid: uid)
        await self.devices.release(uid: uid)
    }

    /// Frees the CPUs and devices of pods that are no longer known.
    func releaseAll(but isKnown: (String) -> Bool) async {
        let holders = self.devices.holders.union(self.cpus?.holders ?? [])
        for uid in holders.sorted() where !isKnown(uid) { await self.release(uid: uid) }
    }
}
