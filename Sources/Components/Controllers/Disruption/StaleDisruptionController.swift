package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Resets the `DisruptionTarget` condition of pods that were not deleted after all.
package struct StaleDisruptionController: Controller {
    package static let name = "stale-disruption-controller"
    private static let timeout = Duration.seconds(120)

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Pod.resource) { change, _ in
                let pod = change.new.map(CoreV1.Pod.init)
                return pod.flatMap(Self.announcement) == nil ? [] : [ObjectKey(change.metadata)]
            }
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let pod = world.get(CoreV1.Pod.self, key), let announcement = Self.announcement(pod) else {
            return Reconciliation()
        }
        var result = Reconciliation()
        let deadline = announcement.lastTransitionTime.instant.happened(by: now) + Self.timeout
        guard deadline <= now else {
            result.requeue(at: deadline)
            return result
        }
        let withdrawn = CoreV1.PodCondition {
            $0.type = announcement.type
            $0.status = .false
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        result.writes = [.mark(pod, isFailed: false, withdrawn)]
        return result
    }

    /// Returns an active pod's true `DisruptionTarget` condition, unless the kubelet set it: that one is never reset.
    private static func announcement(_ pod: CoreV1.Pod) -> CoreV1.PodCondition? {
        guard pod.isActive, let condition = pod.status.condition(.disruptionTarget), condition.status == .true,
            condition.reason != "TerminationByKubelet"
        else { return nil }
        return condition
    }
}
