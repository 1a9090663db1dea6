internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Wire

/// The node's admission of new pods and of resizes, beside the pods that were admitted before and are not over.
struct PodAdmission: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    let pressure: NodePressureBoard
    let shutdown: ShutdownBoard
    let sysctls: SysctlAllowList
    let resources: ResourceManager?

    /// The rejection of a pod; nil when it is admitted, and for pods that are on their way out.
    func refusal(of pod: CoreV1.Pod, beside others: [CoreV1.Pod]) async -> PodEnd? {
        if pod.metadata.deletionTimestamp != nil || pod.status.isOver { return nil }
        let board = self.pressure.pressures
        let isShuttingDown = self.shutdown.isShuttingDown
        if let refusal = Self.refusal(of: pod, under: board, isShuttingDown: isShuttingDown) { return refusal }
        // Asked of pods that run already, too: what is allowed may have changed with the kubelet.
        if let refusal = self.sysctls.refusal(of: pod) { return refusal }
        guard pod.status.startTime == nil else { return nil }
        do {
            guard let node = try await self.cluster.node(self.context.node.name) else { return nil }
            return GuardedWork(pod: pod).run { NodeFit(node: node, others: others).refusal(of: pod) }
        } catch {
            // A static pod may be the API server itself.
            self.context.logger.debug("failed to get Node", metadata: [LogKey.error: "\(error)"])
            return nil
        }
    }

    /// Resize admission of a pod that the node runs.
    func answer(toResizeOf pod: CoreV1.Pod, beside others: [CoreV1.Pod]) async -> PodResize.Admission {
        // CPUs of its own cannot become more or fewer.
        if self.resources?.cpus != nil, QualityOfService.of(pod.spec) == .guaranteed { return .infeasible }
        guard let node = try? await self.cluster.node(self.context.node.name) else { return .deferred }
        return NodeFit(node: node, others: others).answer(toResizeOf: pod)
    }

    /// Short of memory only, the node takes what has requests; what it cannot do without always comes in, but not
    /// while it shuts down.
    static func refusal(
        of pod: CoreV1.Pod,
        under pressures: Set<NodePressure>,
        isShuttingDown: Bool = false
    ) -> PodEnd? {
        // A pod that has started here was let in before.
        guard pod.status.startTime == nil else { return nil }
        if isShuttingDown {
            return .rejection("NodeShutdown", "Pod was rejected as the node is shutting down.")
        }
        guard !pressures.isEmpty, !EvictionRanking.isCritical(pod) else { return nil }
        if pressures == [.memory] {
            if QualityOfService.of(pod.spec) != .bestEffort { return nil }
            let taint = CoreV1.Taint {
                $0.key = "node.kubernetes.io/memory-pressure"
                $0.effect = "NoSchedule"
            }
            if pod.spec.tolerations.contains(where: { $0.tolerates(taint) }) { return nil }
        }
        return .rejection(PodEnd.evicted, EvictionMessage.rejection(pressures))
    }
}
