package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Takes ended pods out of ResourceClaims' `reservedFor`, deallocates claims that nobody uses, and deletes those that
/// were made for an ended pod. One write at a time: each brings the claim back here.
package struct ResourceClaimCleaner: Controller {
    package static let name = "resource_claim_cleaner"

    /// Claims by the UIDs of the pods that use or own them.
    private static let byPod = ObjectIndex("consumer") { message in
        let claim = ResourceV1.ResourceClaim(underlying: message)
        return Set(claim.status.reservedFor.map(\.uid) + claim.metadata.ownerReferences.map(\.uid)).sorted()
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(ResourceV1.ResourceClaim.self, indexes: [Self.byPod]),
            Watch(CoreV1.Pod.resource) { change, world in
                // After a relist, a pod and its successor of the same name come as one change.
                let old = change.old.map(CoreV1.Pod.init)
                let new = change.new.map(CoreV1.Pod.init)
                var ended = old.map { [$0.metadata.uid] } ?? []
                if let new { ended = ended.filter { $0 != new.metadata.uid } }
                if let new, new.isDoneWithClaims { ended.append(new.metadata.uid) }
                var keys: [ObjectKey] = []
                for uid in ended {
                    let claims = world.list(ResourceV1.ResourceClaim.self, by: Self.byPod, uid)
                    keys += claims.map { ObjectKey($0.metadata) }
                }
                return keys
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let claim = world.get(ResourceV1.ResourceClaim.self, key) else { return Reconciliation() }
        var updated = claim
        var checks = [Write]()
        for consumer in claim.status.reservedFor where consumer.apiGroup.isEmpty && consumer.resource == "pods" {
            let podKey = ObjectKey(namespace: key.namespace, name: consumer.name)
            if let pod = world.get(CoreV1.Pod.self, podKey), pod.metadata.uid == consumer.uid {
                guard pod.isDoneWithClaims else { continue }
            } else {
                checks.append(Write(.requireGone(CoreV1.Pod.resource, podKey, uid: consumer.uid)))
            }
            updated.status.reservedFor.removeAll { $0.uid == consumer.uid }
        }
        // A claim without the finalizer was not allocated by the scheduler.
        let isProtected = claim.metadata.finalizers.contains(ResourceClaims.finalizer)
        if isProtected, updated.status.reservedFor.isEmpty { updated.status.allocation = nil }
        if updated.status.reservedFor != claim.status.reservedFor
            || updated.status.allocation != claim.status.allocation
        {
            return Reconciliation(checks + [.updateStatus(updated).tolerating(.notFound)])
        }
        guard claim.status.reservedFor.isEmpty else { return Reconciliation() }
        if claim.metadata.isDeleting {
            updated.metadata.finalizers.removeAll { $0 == ResourceClaims.finalizer }
            return Reconciliation(isProtected ? [.update(updated).tolerating(.notFound)] : [])
        }
        return Reconciliation(Self.hasEndedOwner(claim, world) ? [.delete(claim)] : [])
    }

    /// True if the claim was generated for a pod that has ended. If the pod is gone, the garbage collector deletes it.
    private static func hasEndedOwner(_ claim: ResourceV1.ResourceClaim, _ world: borrowing World) -> Bool {
        guard let owner = claim.metadata.controllerReference, owner.kind == "Pod",
            claim.metadata.annotations[ResourceClaimController.entryAnnotation] != nil
                || claim.metadata.annotations[ResourceClaims.extendedAnnotation] != nil,
            let pod = world.get(CoreV1.Pod.self, ObjectKey(namespace: claim.metadata.namespace, name: owner.name))
        else { return false }
        return pod.metadata.uid == owner.uid && pod.isDoneWithClaims
    }
}
