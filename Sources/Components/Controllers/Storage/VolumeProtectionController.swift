package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Removes the protection finalizer from a deleted PV once no PVC is bound to it.
package struct VolumeProtectionController: Controller {
    package static let name = "pv-protection-controller"
    static let finalizer = "kubernetes.io/pv-protection"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] { [.objects(CoreV1.PersistentVolume.self)] }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let volume = world.get(CoreV1.PersistentVolume.self, key) else { return Reconciliation() }
        return .protecting(volume, by: Self.finalizer) { volume.status.phase == .bound }
    }
}
