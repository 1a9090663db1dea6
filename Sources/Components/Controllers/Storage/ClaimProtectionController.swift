package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Removes the protection finalizer from a deleted PVC once no scheduled pod uses it, and keeps the `Unused` condition
/// of the other PVCs (KEP-5541).
package struct ClaimProtectionController: Controller {
    package static let name = "pvc-protection-controller"
    static let finalizer = "kubernetes.io/pvc-protection"

    static let byClaim = ObjectIndex("claim") { message in
        guard message.schema == CoreV1.Pod.schema else { return [] }
        let pod = CoreV1.Pod(underlying: message)
        return Self.claims(of: pod).map { "\(pod.metadata.namespace)/\($0)" }
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolumeClaim.self),
            Watch(CoreV1.Pod.resource, indexes: [Self.byClaim]) { change, _ in
                let pods = [change.old, change.new].compactMap { $0 }.map { CoreV1.Pod(underlying: $0) }
                let names = Set(pods.flatMap(Self.claims))
                return names.sorted().map { ObjectKey(namespace: change.metadata.namespace, name: $0) }
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key) else { return Reconciliation() }
        let pods = world.list(CoreV1.Pod.self, by: Self.byClaim, "\(key.namespace)/\(key.name)")
        let protection = Reconciliation.protecting(claim, by: Self.finalizer) {
            pods.contains { Self.isHeld(claim, by: $0) }
        }
        // Until the PVC is bound, a write would conflict with those of the scheduler and the binder.
        guard protection.writes.isEmpty, !claim.metadata.isDeleting, claim.status.phase == .bound else {
            return protection
        }
        return Self.mark(claim, isUnused: !pods.contains { Self.isUsed(claim, by: $0) }, now: now)
    }

    private static func mark(_ claim: CoreV1.PersistentVolumeClaim, isUnused: Bool, now: Instant) -> Reconciliation {
        let status: MetaV1.ConditionStatus = isUnused ? .true : .false
        guard claim.status.conditions.first(where: { $0.type == .unused })?.status != status else {
            return Reconciliation()
        }
        let condition = CoreV1.PersistentVolumeClaimCondition {
            $0.type = .unused
            $0.status = status
            $0.reason = isUnused ? "NoPodsUsingPVC" : "PodUsingPVC"
            $0.message = "\(isUnused ? "No pods are" : "A pod is") currently referencing this PVC"
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        var claim = claim
        if let place = claim.status.conditions.firstIndex(where: { $0.type == .unused }) {
            claim.status.conditions[place] = condition
        } else {
            claim.status.conditions.append(condition)
        }
        return Reconciliation([.updateStatus(claim).tolerating(.notFound)])
    }

    /// True if a pod holds up the deletion of a PVC that it names.
    private static func isHeld(_ claim: CoreV1.PersistentVolumeClaim, by pod: CoreV1.Pod) -> Bool {
        guard !pod.spec.nodeName.isEmpty else { return false }
        if Self.isNamed(claim, by: pod) { return true }
        // A pod that its kubelet is done with may be waiting for the claims of its ephemeral volumes to go first.
        let isShutDown = pod.metadata.isDeleting && pod.metadata.deletionGracePeriodSeconds == 0
        return !isShutDown && claim.metadata.controllerReference?.uid == pod.metadata.uid
    }

    /// True if a pod uses a PVC that it names, or waits to. Unlike with a deletion, it needs no node.
    private static func isUsed(_ claim: CoreV1.PersistentVolumeClaim, by pod: CoreV1.Pod) -> Bool {
        let status = pod.status
        let containers = status.initContainerStatuses + status.containerStatuses + status.ephemeralContainerStatuses
        let mayRun = containers.contains { $0.state.terminated == nil && $0.state.waiting == nil }
        guard !status.hasTerminalPhase, !pod.metadata.isDeleting || mayRun else { return false }
        return Self.isNamed(claim, by: pod) || claim.metadata.controllerReference?.uid == pod.metadata.uid
    }

    /// True if a pod has the PVC as a volume that is not an ephemeral one.
    private static func isNamed(_ claim: CoreV1.PersistentVolumeClaim, by pod: CoreV1.Pod) -> Bool {
        pod.spec.volumes.contains { $0.volumeSource.persistentVolumeClaim?.claimName == claim.metadata.name }
    }

    static func claims(of pod: CoreV1.Pod) -> [String] { pod.spec.volumes.compactMap(pod.claimName(of:)) }
}
