package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient

/// Keeps as many pods of every replica set as its spec asks for.
package typealias ReplicaSetController = ReplicaController<AppsV1.ReplicaSet>
/// Keeps as many pods of every ReplicationController as its spec asks for.
package typealias ReplicationManager = ReplicaController<CoreV1.ReplicationController>

/// Keeps as many pods as the objects of one kind ask for.
package struct ReplicaController<Owner: ReplicaOwner>: Controller {
    package static var name: String { Owner.controllerName }
    /// The maximum number of pods created or deleted in one pass.
    static var burstMax: Int { 500 }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(Owner.self, indexes: [.owner]),
            .dependents(CoreV1.Pod.self, of: Owner.self) { $0.podSelector },
            Watch(CoreV1.Namespace.resource) { _, _ in [] },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let owner = world.get(Owner.self, key), let selector = try? LabelSelector(owner.podSelector)
        else { return Reconciliation() }
        let claim = Claim<CoreV1.Pod>(by: owner, selector: selector, world)
        // Adoptions and releases come first; the resulting pod changes trigger the rest.
        guard claim.writes.isEmpty else { return Reconciliation(claim.writes) }
        let active = claim.owned.filter(\.isActive)
        var result = Reconciliation(
            owner.objectMeta.isDeleting ? [] : self.scale(owner, active: active, world: world, now: now)
        )
        let terminating = claim.owned.count(where: \.isTerminating)
        self.updateStatus(owner, active: active, terminating: terminating, into: &result, now: now)
        return result
    }

    private func scale(
        _ owner: Owner,
        active: [CoreV1.Pod],
        world: borrowing World,
        now: Instant
    ) -> [Write] {
        let missing = owner.replicas - active.count
        if missing >= 0 {
            // A terminating namespace loses its pods first, and would refuse each replacement.
            if world.isTerminating(namespace: owner.objectMeta.namespace) { return [] }
            return (0..<min(missing, Self.burstMax)).map { _ in Self.create(owner) }
        }
        let parent = owner.objectMeta.controllerReference?.uid
        let related = parent.map { Self.pods(ofOwnersOf: $0, world) } ?? active
        return DeletionOrder(related: related, now: now).sorted(active)
            .prefix(min(-missing, Self.burstMax))
            .map { pod in
                .delete(
                    pod,
                    onSuccess: EventNote(
                        object: owner,
                        type: .normal,
                        reason: "SuccessfulDelete",
                        message: "Deleted pod: \(pod.metadata.name)"
                    ),
                    onFailure: EventNote(
                        object: owner,
                        type: .warning,
                        reason: "FailedDelete",
                        message: "Error deleting: ",
                        suffix: .error
                    )
                )
            }
    }

    private static func create(_ owner: Owner) -> Write {
        let prefix = "\(owner.objectMeta.name)-"
        return .create(
            CoreV1.Pod(template: owner.podTemplate, owner: owner, namePrefix: prefix),
            onSuccess: EventNote(
                object: owner,
                type: .normal,
                reason: "SuccessfulCreate",
                message: "Created pod: ",
                suffix: .name
            ),
            onFailure: EventNote(
                object: owner,
                type: .warning,
                reason: "FailedCreate",
                message: "Error creating: ",
                suffix: .error
            )
        )
    }

    /// The pods of all replica sets of a deployment.
    private static func pods(ofOwnersOf uid: String, _ world: borrowing World) -> [CoreV1.Pod] {
        var pods: [CoreV1.Pod] = []
        for owner in world.list(Owner.self, by: .owner, uid) {
            pods += world.list(CoreV1.Pod.self, by: .owner, owner.objectMeta.uid)
        }
        return pods
    }

    private func updateStatus(
        _ owner: Owner,
        active: [CoreV1.Pod],
        terminating: Int,
        into result: inout Reconciliation,
        now: Instant
    ) {
        let templateLabels = owner.podTemplate.metadata.labels
        var status = owner.replicaStatus
        status.replicas = Int32(active.count)
        status.terminatingReplicas = Int32(terminating)
        status.fullyLabeledReplicas = Int32(
            active.count { pod in
                let labels = pod.metadata.labels
                return templateLabels.allSatisfy { labels[$0.key] == $0.value }
            }
        )
        let available = active.compactMap { $0.availableFrom(minReadySeconds: owner.minReadySeconds, now: now) }
        status.readyReplicas = Int32(available.count)
        status.availableReplicas = Int32(available.count { $0 <= now })
        status.observedGeneration = owner.objectMeta.generation
        let isShort = active.count < owner.replicas
        result.conclusion = { [status] failure in
            var updated = owner
            let reason = isShort ? "FailedCreate" : "FailedDelete"
            updated.replicaStatus = status.noting(failure?.description, reason, now: now)
            return updated.replicaStatus == owner.replicaStatus ? nil : .updateStatus(updated).tolerating(.notFound)
        }
        // Pods become available by time alone, so no event would trigger the next pass.
        if let next = available.filter({ $0 > now }).min() { result.requeue(at: next) }
    }
}

extension AppsV1.ReplicaSetStatus {
    /// Returns the status with the `ReplicaFailure` condition, or without it if there was no failure. An existing
    /// condition keeps its first message.
    fileprivate func noting(_ failure: String?, _ reason: String, now: Instant) -> AppsV1.ReplicaSetStatus {
        var status = self
        guard let failure else {
            status.conditions.removeAll { $0.type == .replicaFailure }
            return status
        }
        guard !self.conditions.contains(where: { $0.type == .replicaFailure }) else { return self }
        status.conditions.append(
            AppsV1.ReplicaSetCondition {
                $0.type = .replicaFailure
                $0.status = .true
                $0.lastTransitionTime = MetaV1.Time(now)
                $0.reason = reason
                $0.message = failure
            }
        )
        return status
    }
}
