internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// The condition by which a pod says that it ends to make room for another.
enum PreemptionCondition {
    private static let reason = "PreemptionByScheduler"

    static func isSet(on pod: CoreV1.Pod) -> Bool {
        pod.status.conditions.contains {
            $0.type == .disruptionTarget && $0.status == .true && $0.reason == self.reason
        }
    }

    /// The change of a pod's status that sets it.
    static func patch(_ victim: CoreV1.Pod, schedulerName: String, now: Instant) -> JSONValue {
        let message = "\(schedulerName): preempting to accommodate a higher priority pod"
        var condition = CoreV1.PodCondition(disruption: self.reason, message, at: now)
        condition.observedGeneration = victim.metadata.generation
        return [
            "metadata": ["uid": .string(victim.metadata.uid)],
            "status": ["conditions": .array([condition.underlying.jsonValue])],
        ]
    }
}
