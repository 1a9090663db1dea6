package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient

/// Binds PVCs to PersistentVolumes, and maintains the status of both.
///
/// The volume's `claimRef` is written first, and the PVC's `volumeName` second. If that is interrupted, the next
/// reconciliation of either completes it.
package struct VolumeBinderController: Controller {
    package static let name = "persistentvolume-controller"

    private static let byClaim = ObjectIndex("claimRef") { message in
        guard message.schema == CoreV1.PersistentVolume.schema else { return [] }
        return CoreV1.PersistentVolume(underlying: message).spec.claimRef.map { ["\(ObjectKey($0))"] } ?? []
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<Key>] {
        [
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, world in
                let key = ObjectKey(change.metadata)
                let volumes = world.list(CoreV1.PersistentVolume.self, by: Self.byClaim, "\(key)")
                return [.claim(key)] + volumes.map { .volume(ObjectKey(name: $0.metadata.name)) }
            },
            Watch(CoreV1.PersistentVolume.resource, indexes: [Self.byClaim]) { change, world in
                var work: [Key] = [.volume(ObjectKey(name: change.metadata.name))]
                for claim in world.list(CoreV1.PersistentVolumeClaim.self) {
                    let isWaiting = claim.spec.volumeName.isEmpty || claim.status.phase != .bound
                    let isConcerned = isWaiting || claim.spec.volumeName == change.metadata.name
                    if isConcerned { work.append(.claim(ObjectKey(claim.metadata))) }
                }
                return work
            },
            Watch(StorageV1.StorageClass.resource) { change, world in
                let names = ["", change.metadata.name, StorageV1.StorageClass.localAlias]
                let claims = world.list(CoreV1.PersistentVolumeClaim.self).filter { names.contains($0.className) }
                return claims.map { .claim(ObjectKey($0.metadata)) }
            },
        ]
    }

    package func reconcile(_ key: Key, _ world: borrowing World, now: Instant) -> Reconciliation {
        switch key {
        case .claim(let key):
            guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key) else { return Reconciliation() }
            return ClaimBinding(claim: claim).reconcile(world)
        case .volume(let key):
            guard let volume = world.get(CoreV1.PersistentVolume.self, key) else { return Reconciliation() }
            return VolumeRelease(volume: volume, now: now).reconcile(world)
        }
    }
}

extension VolumeBinderController {
    /// A work item: a PVC or a PV. PVCs sort first.
    package enum Key: Hashable, Comparable, Sendable {
        case claim(ObjectKey)
        case volume(ObjectKey)

        package static func < (left: Key, right: Key) -> Bool {
            switch (left, right) {
            case (.claim(let left), .claim(let right)), (.volume(let left), .volume(let right)): left < right
            case (.claim, .volume): true
            case (.volume, .claim): false
            }
        }
    }
}

extension VolumeBinderController.Key: ResourceKey {
    package var subject: (resource: GroupVersionResource, key: ObjectKey)? {
        switch self {
        case .claim(let key): (CoreV1.PersistentVolumeClaim.resource, key)
        case .volume(let key): (CoreV1.PersistentVolume.resource, key)
        }
    }
}
