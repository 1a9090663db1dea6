package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Removes the protection finalizer from a deleted VolumeAttributesClass once no PV has it and no PVC has it or is
/// changing to it (KEP-3751).
package struct AttributesClassProtectionController: Controller {
    package static let name = "volumeattributesclass-protection-controller"

    private static let byClass = ObjectIndex("volumeAttributesClass") { Self.classes(of: $0) }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [.objects(StorageV1.VolumeAttributesClass.self)]
            + [CoreV1.PersistentVolume.resource, CoreV1.PersistentVolumeClaim.resource].map { resource in
                Watch(resource, indexes: [Self.byClass]) { change, _ in
                    (change.old.map(Self.classes) ?? []).map { ObjectKey(name: $0) }
                }
            }
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let attributes = world.get(StorageV1.VolumeAttributesClass.self, key) else {
            return Reconciliation()
        }
        return .protecting(attributes, by: "kubernetes.io/vac-protection") {
            !world.list(CoreV1.PersistentVolume.self, by: Self.byClass, key.name).isEmpty
                || !world.list(CoreV1.PersistentVolumeClaim.self, by: Self.byClass, key.name).isEmpty
        }
    }

    private static func classes(of object: Message) -> [String] {
        var names = [object.as(CoreV1.PersistentVolume.self)?.spec.volumeAttributesClassName]
        if let claim = object.as(CoreV1.PersistentVolumeClaim.self) {
            names += [
                claim.spec.volumeAttributesClassName, claim.status.currentVolumeAttributesClassName,
                claim.status.modifyVolumeStatus?.targetVolumeAttributesClassName,
            ]
        }
        return Set(names.compactMap { $0 }).subtracting([""]).sorted()
    }
}
