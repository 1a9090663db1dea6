package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Manages the pods of a StatefulSet, each with its own name, ordinal and volumes.
package struct StatefulSetController: Controller {
    package static let name = "statefulset-controller"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(AppsV1.StatefulSet.self),
            .dependents(CoreV1.Pod.self, of: AppsV1.StatefulSet.self) { $0.spec.selector },
            .dependents(AppsV1.ControllerRevision.self, of: AppsV1.StatefulSet.self) { $0.spec.selector },
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, world in
                // A pod may be waiting for its predecessor's PVC to be deleted.
                guard change.new == nil else { return [] }
                let sets = world.list(AppsV1.StatefulSet.self, namespace: change.metadata.namespace)
                return sets.filter { set in
                    set.spec.volumeClaimTemplates.contains { template in
                        change.metadata.name.hasPrefix("\(template.metadata.name)-\(set.metadata.name)-")
                    }
                }.map { ObjectKey($0.metadata) }
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let set = world.get(AppsV1.StatefulSet.self, key), let selector = try? LabelSelector(set.spec.selector),
            !selector.isEverything
        else { return Reconciliation() }
        // Only pods with a name of the set's are its own, whatever their labels say.
        let claim = Claim<CoreV1.Pod>(by: set, selector: selector, world) { pod in
            StatefulPods.ordinal(of: pod, in: set) != nil
        }
        let history = RevisionHistory(
            of: set,
            template: set.spec.template,
            selector: selector,
            collisionCount: set.status.collisionCount,
            label: RevisionHistory.statefulHashLabel,
            world
        )
        let pods = StatefulPods(set: set, history: history, pods: claim.owned, now: now)
        // While the garbage collector deletes the set's pods, only its status follows them.
        guard !set.metadata.isDeleting else { return Self.reporting(pods, of: set) }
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
        result = Self.reporting(pods, of: set)
        result.writes = pods.relabelings + pods.step { world.get(CoreV1.PersistentVolumeClaim.self, $0) }
        if result.conclusion == nil, result.writes.isEmpty {
            let pods = claim.owned.compactMap { $0.metadata.labels[RevisionHistory.hashLabel] }
            let hashes = (pods + [set.status.currentRevision]).map { String($0.dropFirst(set.metadata.name.count + 1)) }
            result.writes = history.cleanUp(limit: set.spec.revisionHistoryLimit, inUse: Set(hashes))
        }
        return result
    }

    /// Returns a result that keeps the status current, also if a pod is rejected, as by a quota.
    private static func reporting(_ pods: StatefulPods, of set: AppsV1.StatefulSet) -> Reconciliation {
        var result = Reconciliation()
        var updated = set
        updated.status = pods.status
        if updated.status != set.status {
            result.conclusion = { [updated] _ in .updateStatus(updated).tolerating(.notFound) }
        }
        if let moment = pods.nextAvailability { result.requeue(at: moment) }
        return result
    }
}
