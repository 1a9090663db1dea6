package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Keeps one pod of a daemon set on every node that it belongs on.
package struct DaemonSetController: Controller {
    package static let name = "daemonset-controller"
    /// The delay before a failed pod is replaced.
    private static let failureDelay = Duration.seconds(10)

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(AppsV1.DaemonSet.self),
            .dependents(CoreV1.Pod.self, of: AppsV1.DaemonSet.self) { $0.spec.selector },
            .dependents(AppsV1.ControllerRevision.self, of: AppsV1.DaemonSet.self) { $0.spec.selector },
            Watch(CoreV1.Node.resource) { change, world in
                let old = change.old.map(CoreV1.Node.init(underlying:))
                let new = change.new.map(CoreV1.Node.init(underlying:))
                // Only changes that affect placement count, because heartbeats are frequent.
                guard old?.spec != new?.spec || old?.metadata.labels != new?.metadata.labels else { return [] }
                return world.list(AppsV1.DaemonSet.self).map { ObjectKey($0.metadata) }
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let set = world.get(AppsV1.DaemonSet.self, key), !set.metadata.isDeleting,
            let selector = try? LabelSelector(set.spec.selector), !selector.isEverything
        else { return Reconciliation() }
        let claim = Claim<CoreV1.Pod>(by: set, selector: selector, world)
        let history = RevisionHistory(
            of: set,
            template: set.spec.template,
            selector: selector,
            collisionCount: set.status.collisionCount,
            label: RevisionHistory.hashLabel,
            world
        )
        var result = Reconciliation(claim.writes + history.writes)
        guard result.writes.isEmpty else {
            // A collision can be detected only until the new revision exists, so it is recorded now.
            if history.collisionCount != set.status.collisionCount {
                var updated = set
                updated.status.collisionCount = history.collisionCount
                result.writes.append(.updateStatus(updated).tolerating(.notFound))
            }
            return result
        }
        let plan = DaemonPlan(set, history, pods: claim.owned, nodes: world.list(CoreV1.Node.self), now: now)
        result.writes = plan.creations + plan.deletions
        if let moment = plan.nextFailure(delay: Self.failureDelay) { result.requeue(at: moment) }
        for pod in plan.failed
        where now >= pod.metadata.creationTimestamp.instant.happened(by: now) + Self.failureDelay {
            let message =
                "Found failed daemon pod \(ObjectKey(pod.metadata)) on node \(pod.spec.nodeName), will try to kill it"
            result.events.append(EventNote(object: set, type: .warning, reason: "FailedDaemonPod", message: message))
            result.writes.append(.delete(pod))
        }
        if result.writes.isEmpty { result.writes = plan.updates }
        var updated = set
        updated.status = plan.status
        if updated.status != set.status {
            // The status is also written if a pod is rejected, as by a quota.
            result.conclusion = { [updated] _ in .updateStatus(updated).tolerating(.notFound) }
        } else if result.writes.isEmpty {
            let inUse = Set(claim.owned.compactMap { $0.metadata.labels[RevisionHistory.hashLabel] })
            result.writes = history.cleanUp(limit: set.spec.revisionHistoryLimit, inUse: inUse)
        }
        if let moment = plan.nextAvailability { result.requeue(at: moment) }
        return result
    }
}
