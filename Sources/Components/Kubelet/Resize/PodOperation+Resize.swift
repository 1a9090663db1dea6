internal import Core
internal import KubernetesAPI

extension PodOperation {
    /// Applies the pod's allocated resources to its cgroup and to running containers.
    func applyResources(_ request: ResizeRequest) async -> PodInput {
        var given: [String: ContainerSize] = [:]
        func updateContainers() async throws {
            for name in request.containers {
                guard let container = self.snapshot.container(name),
                    let running = self.snapshot.observation.latest(name)
                else { continue }
                let resources = ContainerResources.make(
                    container,
                    in: self.pod,
                    node: self.context.node,
                    enforcesCPULimits: self.context.configuration.enforcesCPULimit(of: [container], in: self.pod),
                    replacing: try await self.cgroupFiles(ofContainer: running.id)
                )
                try await self.cri.updateContainerResources(running.id, resources)
                given[name] = ContainerSize(container, in: self.pod.spec)
            }
        }
        let start = self.context.clock.steady()
        var failure: OperationError?
        do {
            try await self.checkMemory(for: request)
            try await self.announceSize()
            if let cgroups = self.tools.cgroups {
                try await cgroups.resize(self.pod, updateContainers)
            } else {
                try await updateContainers()
            }
        } catch {
            failure = OperationError("\(error)")
        }
        let milliseconds = (self.context.clock.steady() - start) / Duration.milliseconds(1)
        self.context.counters.lifecycle.resizeDurations.record(milliseconds, for: ["\(failure == nil)"])
        return .resourcesApplied(given, failure.map { .failure($0) } ?? .success(()))
    }

    /// Returns the cgroup v2 files that a container was last given, perhaps by a kubelet with other settings.
    private func cgroupFiles(ofContainer id: String) async throws -> [String: String] {
        guard self.context.node.memoryQoS != nil else { return [:] }
        return try await self.cri.containerStatus(id).resources.linux.unified
    }

    private func checkMemory(for request: ResizeRequest) async throws {
        var usage: [String: Int64] = [:]
        if !request.loweredMemory.isEmpty {
            let all = try await self.cri.listContainerStats(labels: [KubernetesLabel.podUID: self.pod.metadata.uid])
            for name in request.loweredMemory.keys {
                let id = self.snapshot.observation.latest(name)?.id
                usage[name] = all.first { $0.attributes.id == id }.map { Int64(clamping: $0.memory.usageBytes.value) }
            }
        }
        // A pod without a cgroup of its own has no limit to lower.
        var podUsage: Int64? = 0
        if request.loweredPodMemory != nil, let cgroups = self.tools.cgroups {
            podUsage = await cgroups.memoryUsage(of: self.pod)
        }
        try request.checkMemory(podUsage: podUsage, containerUsage: usage)
    }

    /// Tells the runtime the pod's new size, which matters to its plugins and to sandboxes that are virtual machines.
    private func announceSize() async throws {
        guard let sandbox = self.snapshot.observation.sandboxes.first else { return }
        var spec = self.pod.spec
        let overhead = spec.overhead.mapValues(\.amount)
        spec.overhead = [:]
        let request = CRI.UpdatePodSandboxResourcesRequest {
            $0.podSandboxId = sandbox.id
            $0.overhead = ContainerResources.make(requests: overhead, limits: overhead)
            $0.resources = ContainerResources.make(
                requests: PodResources.requests(of: spec),
                limits: spec.enforcedLimits,
                enforcesCPULimits: self.context.configuration.enforcesCPULimit(of: spec.allContainers, in: self.pod)
            )
        }
        do throws(CRIError) {
            try await self.cri.updatePodSandboxResources(request)
        } catch {
            guard error.isUnimplemented else { throw error }
        }
    }
}
