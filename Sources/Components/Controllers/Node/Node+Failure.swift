internal import Core
internal import KubernetesAPI

extension CoreV1.Node {
    /// True if the node is not ready, and an administrator has declared that it is shut down (KEP-2268).
    var isOutOfService: Bool {
        self.spec.taints.contains { $0.key == "node.kubernetes.io/out-of-service" }
            && !self.status.isReady
    }

    /// The time since which the node's readiness is unknown; nil if it is known.
    var unreachableSince: Instant? {
        self.status.conditions.first { $0.type == .ready && $0.status == .unknown }?.lastTransitionTime.instant
    }
}
