package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Removes the protection finalizer from a deleted PVC once no scheduled pod uses it.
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
        return .protecting(claim, by: Self.finalizer) {
            world.list(CoreV1.Pod.self, by: Self.byClaim, "\(key.namespace)/\(key.name)")
                .contains { Self.isUsed(claim, by: $0) }
        }
    }

    private static func isUsed(_ claim: CoreV1.PersistentVolumeClaim, by pod: CoreV1.Pod) -> Bool {
        guard !pod.spec.nodeName.isEmpty else { return false }
        let name = claim.metadata.name
        if pod.spec.volumes.contains(where: { $0.volumeSource.persistentVolumeClaim?.claimName == name }) {
            return true
        }
        // A pod that its kubelet is done with may be waiting for the claims of its ephemeral volumes to go first.
        let isShutDown = pod.metadata.isDeleting && pod.metadata.deletionGracePeriodSeconds == 0
        return !isShutDown && claim.metadata.controllerReference?.uid == pod.metadata.uid
    }

    static func claims(of pod: CoreV1.Pod) -> [String] { pod.spec.volumes.compactMap(pod.claimName(of:)) }
}
