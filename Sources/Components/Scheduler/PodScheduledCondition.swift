internal import Core
internal import KubernetesAPI
internal import Wire

/// The condition by which a pod says that it waits for a node.
enum PodScheduledCondition {
    /// The pod with the condition set; nil where it says so already.
    static func updated(_ pod: CoreV1.Pod, reason: String, message: String, now: Instant) -> CoreV1.Pod? {
        var updated = pod
        let place = pod.status.conditions.firstIndex { $0.type == .podScheduled }
        var condition = place.map { pod.status.conditions[$0] } ?? CoreV1.PodCondition { $0.type = .podScheduled }
        let former = condition
        if condition.status != .false { condition.lastTransitionTime = MetaV1.Time(now) }
        condition.status = .false
        condition.reason = reason
        condition.message = message
        condition.observedGeneration = pod.metadata.generation
        guard condition != former else { return nil }
        if let place {
            updated.status.conditions[place] = condition
        } else {
            updated.status.conditions.append(condition)
        }
        return updated
    }
}
