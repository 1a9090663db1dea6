internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Takes `pvc-as-source-protection` off a claim of the local driver once no snapshot of it is being made.
struct SnapshotSourceController: Controller {
    static let name = "local-snapshot-source-controller"

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolumeClaim.self),
            .reading(CoreV1.PersistentVolume.self),
            .custom { resource, change, world in
                guard resource == SnapshotContract.snapshots else { return [] }
                let claims = world.list(CoreV1.PersistentVolumeClaim.self, namespace: change.metadata.namespace)
                return claims.map(\.metadata).filter { $0.finalizers.contains(SnapshotContract.claimFinalizer) }
                    .map(ObjectKey.init)
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key),
            claim.metadata.finalizers.contains(SnapshotContract.claimFinalizer),
            claim.metadata.annotations[VolumeAnnotation.storageProvisioner] == CSI.LocalDriver.name
                || LocalHandle(world.boundVolume(of: claim)) != nil
        else { return Reconciliation() }
        return Reconciliation(listing: SnapshotContract.snapshots, namespace: key.namespace) { items in
            let isSource = items.map(SnapshotObject.init).contains {
                $0.source("persistentVolumeClaimName") == key.name && !$0.isReady && !$0.metadata.isDeleting
            }
            guard !isSource else { return Reconciliation() }
            let claims = CoreV1.PersistentVolumeClaim.resource
            return Reconciliation(
                Write.setting(SnapshotContract.claimFinalizer, to: false, on: claim.metadata, in: claims)
            )
        }
    }
}
