package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Synchronization

/// Deletes pods from nodes whose `NoExecute` taints they do not tolerate, or not for longer.
package struct TaintEvictionController: Controller {
    package static let name = "taint-eviction-controller"

    /// The pods that are scheduled for eviction, tracked so that a cancellation can be reported.
    private final class ScheduledEvictions: Sendable {
        let pods = Mutex<Set<ObjectKey>>([])
    }

    private let monitor: NodeMonitor
    private let scheduled = ScheduledEvictions()

    /// Makes the controller that shares the view of nodes with `NodeLifecycleController`.
    package init(monitor: NodeMonitor) {
        self.monitor = monitor
    }

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.Pod.self, indexes: [.nodeName]),
            // It must not start before the controller that takes taints back, which needs the Leases.
            .reading(CoordinationV1.Lease.self),
            Watch(CoreV1.Node.resource) { change, world in
                func taints(_ object: Message?) -> [CoreV1.Taint] {
                    object.map { CoreV1.Node(underlying: $0).spec.taints.filter { $0.effect == .noExecute } } ?? []
                }
                guard taints(change.old) != taints(change.new) else { return [] }
                return world.list(CoreV1.Pod.self, by: .nodeName, change.metadata.name).map { ObjectKey($0.metadata) }
            },
        ]
    }

    package func withTurn(_ decide: () -> Reconciliation) -> Reconciliation { self.monitor.withTurn(decide) }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        var result = Reconciliation()
        guard let pod = world.get(CoreV1.Pod.self, key), pod.isActive else {
            self.scheduled.pods.withLock { _ = $0.remove(key) }
            return result
        }
        guard let node = world.get(CoreV1.Node.self, ObjectKey(name: pod.spec.nodeName)),
            let moment = self.evictionTime(pod, on: node, now: now)
        else {
            if self.scheduled.pods.withLock({ $0.remove(key) }) != nil {
                let text = "Cancelling deletion of Pod \(key)"
                result.events = [EventNote(object: pod, type: .normal, reason: "TaintManagerEviction", message: text)]
            }
            return result
        }
        guard now >= moment else {
            self.scheduled.pods.withLock { _ = $0.insert(key) }
            result.requeue(at: moment)
            return result
        }
        let condition = CoreV1.PodCondition(
            disruption: "DeletionByTaintManager",
            "Taint manager: deleting due to NoExecute taint",
            at: now
        )
        let event = EventNote(
            object: pod,
            type: .normal,
            reason: "TaintManagerEviction",
            message: "Marking for deletion Pod \(key)"
        )
        // The taint may have been removed since, without the watch having reported it yet.
        let nodeKey = ObjectKey(node.metadata)
        result.writes = [
            Write(.requireVersion(CoreV1.Node.resource, nodeKey, node.metadata.resourceVersion)),
            .mark(pod, isFailed: false, condition), .delete(pod, onSuccess: event),
        ]
        return result
    }

    /// The pod's eviction time; nil when it may stay.
    private func evictionTime(_ pod: CoreV1.Pod, on node: CoreV1.Node, now: Instant) -> Instant? {
        let taints = node.spec.taints.filter { $0.effect == .noExecute }
        guard !taints.isEmpty else { return nil }
        // After a gap in observation, the node first gets a grace period to report.
        let vigilant = self.monitor.watchingSince(now: now) + self.monitor.options.monitorGracePeriod
        let binding = pod.status.condition(.podScheduled)?.lastTransitionTime ?? pod.metadata.creationTimestamp
        let arrival = binding.instant.happened(by: now)
        return taints.compactMap { taint -> Instant? in
            // Of several tolerations the first one counts.
            let toleration = pod.spec.tolerations.first { $0.tolerates(taint) }
            if let toleration, toleration.tolerationSeconds == nil { return nil }
            let start = max(arrival, self.monitor.taintedSince(taint, of: node, now: now))
            let end = start + .wished(seconds: toleration?.tolerationSeconds ?? 0)
            return NodeHealth.evicting.contains(taint.key) ? max(end, vigilant) : end
        }.min()
    }
}
