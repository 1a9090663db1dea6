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
        let condition = CoreV1.PodCondition {
            $0.type = .disruptionTarget
            $0.status = .true
            $0.observedGeneration = victim.metadata.generation
            $0.reason = self.reason
            $0.message = "\(schedulerName): preempting to accommodate a higher priority pod"
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        return [
            "metadata": ["uid": .string(victim.metadata.uid)],
            "status": ["conditions": .array([condition.underlying.jsonValue])],
        ]
    }
}
