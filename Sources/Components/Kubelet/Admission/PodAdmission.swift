internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging

/// Admits new pods and resizes, taking into account the pods that were admitted earlier and have not terminated.
struct PodAdmission: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    let pressure: NodePressureState
    let shutdown: ShutdownState
    let sysctls: SysctlAllowList
    let resources: ResourceManager?

    /// Returns the reason to reject a pod; nil if it is admitted, is being deleted or has already terminated.
    func rejection(of pod: CoreV1.Pod, beside others: [CoreV1.Pod]) async -> PodEnd? {
        if pod.metadata.deletionTimestamp != nil || pod.status.isOver { return nil }
        let pressures = self.pressure.pressures
        if let rejection = Self.rejection(of: pod, under: pressures) { return rejection }
        // Running pods are checked too, because the allow list may have changed when the kubelet restarted.
        if let rejection = self.sysctls.rejection(of: pod) { return rejection }
        guard pod.status.startTime == nil else { return nil }
        if let rejection = Self.rejection(of: pod, by: self.context.node.features) { return rejection }
        // The runtime is asked rather than the Node, whose status may be that of an earlier kubelet.
        if pod.spec.securityContext?.supplementalGroupsPolicy == .strict,
            (try? await self.context.cri.status())?.features.supplementalGroupsPolicy == false
        {
            let message = "SupplementalGroupsPolicy=Strict is not supported in this node"
            return .rejection("SupplementalGroupsPolicyNotSupported", message)
        }
        do {
            guard let node = try await self.node(for: pod) else { return nil }
            let rejection = GuardedWork(pod: pod).run { NodeFit(node: node, others: others).rejection(of: pod) }
            // The scheduler may have seen a new label before the kubelet.
            guard rejection?.reason == "NodeAffinity", !StaticPod.isStatic(pod),
                let current = try? await self.cluster.currentNode(node.metadata.name)
            else { return rejection }
            return GuardedWork(pod: pod).run { NodeFit(node: current, others: others).rejection(of: pod) }
        } catch {
            // The pod is admitted anyway, because it may be the static pod of the API server itself.
            self.context.logger.debug("failed to get Node", metadata: [LogKey.error: "\(error)"])
            return nil
        }
    }

    /// Returns the reason to reject a pod that needs a feature that is switched off on this node.
    static func rejection(of pod: CoreV1.Pod, by gates: FeatureGates) -> PodEnd? {
        if pod.spec.hasPodLevelResources, !gates.has(.podLevelResources) {
            return .rejection("PodLevelResourcesNotSupported", "PodLevelResources feature gate is disabled")
        }
        let missing = DeclaredFeature.needed(toRun: pod.spec).map(\.rawValue).filter { !gates.has(named: $0) }
        guard !missing.isEmpty else { return nil }
        let message = "Pod requires node features that are not available: \(missing.joined(separator: ", "))"
        return .rejection("PodFeatureUnsupported", message)
    }

    /// The time for which a static pod waits for an API server that may be away.
    private static let staticPodTimeout = Duration.seconds(2)

    private func node(for pod: CoreV1.Pod) async throws -> CoreV1.Node? {
        let name = self.context.node.name
        guard StaticPod.isStatic(pod) else { return try await self.cluster.node(name) }
        let node = try await self.context.clock.withTimeout(Self.staticPodTimeout) { try await self.cluster.node(name) }
        return node ?? nil
    }

    /// Judges the resizes in a queue.
    /// - Parameter pods: all pods that take room on the node.
    func decide(_ queue: inout ResizeQueue, among pods: [CoreV1.Pod]) async -> [ResizeQueue.Decision] {
        let node = try? await self.cluster.node(self.context.node.name)
        return queue.decide(among: pods) { pod, allocated, others in
            if let blocker = Self.blocker(ofResizeFrom: allocated.spec, to: pod.spec, self.context.configuration) {
                self.context.counters.lifecycle.infeasibleResizes.add(to: [blocker.label])
                return .infeasible(message: blocker.message)
            }
            guard ResizeQueue.grows(from: allocated.spec, to: pod.spec) else { return .granted }
            guard let node else { return .deferred(cause: "InvalidNodeInfo", message: "Kubelet cannot get node info.") }
            return NodeFit(node: node, others: others).answer(toResizeOf: pod)
        }
    }

    /// Returns why this node can never grant a resize, with the label of that reason in metrics; nil if it may.
    static func blocker(
        ofResizeFrom old: CoreV1.PodSpec,
        to new: CoreV1.PodSpec,
        _ configuration: Kubelet.Configuration
    )
        -> (label: String, message: String)?
    {
        if old.resources != new.resources, !configuration.features.has(.inPlacePodLevelResourcesVerticalScaling) {
            return ("plr_feature_gate_off", "InPlacePodLevelResourcesVerticalScaling is disabled")
        }
        // A container's number of exclusive CPUs cannot change.
        guard configuration.givesOutCPUs, CoreV1.PodQOSClass.of(new) == .guaranteed else { return nil }
        let changes = zip(old.initContainers + old.containers, new.initContainers + new.containers).flatMap {
            $0.resources.differences(from: $1.resources)
        }
        guard changes.contains("cpu") else { return nil }
        let message = "Resize is infeasible for Guaranteed Pods alongside CPU Manager policy \"static\""
        return ("guaranteed_pod_cpu_manager_static_policy", message)
    }

    /// Returns the reason to reject a pod because of node pressure; nil if it is admitted. Under memory
    /// pressure alone, only BestEffort pods that do not tolerate it are rejected. Critical pods are admitted under any
    /// pressure.
    static func rejection(of pod: CoreV1.Pod, under pressures: Set<NodePressure>) -> PodEnd? {
        // A pod that has already started on this node was admitted earlier.
        guard pod.status.startTime == nil else { return nil }
        guard !pressures.isEmpty, !EvictionRanking.isCritical(pod) else { return nil }
        if pressures == [.memory] {
            if CoreV1.PodQOSClass.of(pod) != .bestEffort { return nil }
            let taint = CoreV1.Taint {
                $0.key = "node.kubernetes.io/memory-pressure"
                $0.effect = .noSchedule
            }
            if pod.spec.tolerations.contains(where: { $0.tolerates(taint) }) { return nil }
        }
        return .rejection(PodEnd.evicted, EvictionMessage.rejection(pressures))
    }
}
