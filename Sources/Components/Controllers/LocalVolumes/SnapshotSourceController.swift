internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Takes `pvc-as-source-protection` off a claim of the local driver once no snapshot of it is being made.
struct SnapshotSourceController: Controller {
    static let name = "local-snapshot-source-controller"

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolumeClaim.self),
            .reading(CoreV1.PersistentVolume.self),
            .reading(APIExtensionsV1.CustomResourceDefinition.self).outlines(),
            Watch(VolumeSnapshot.self) { snapshot, world in
                let claims = world.list(CoreV1.PersistentVolumeClaim.self, namespace: snapshot.metadata.namespace)
                return claims.map(\.metadata).filter { $0.finalizers.contains(SnapshotContract.claimFinalizer) }
                    .map(ObjectKey.init)
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key),
            claim.metadata.finalizers.contains(SnapshotContract.claimFinalizer),
            claim.metadata.annotations[VolumeAnnotation.storageProvisioner] == LocalCSIDriver.name
                || LocalHandle(world.boundVolume(of: claim)) != nil
        else { return Reconciliation() }
        let isDefined = world.customResources.contains { $0.resource == VolumeSnapshot.resource }
        if isDefined, world.servedResource(of: VolumeSnapshot.self) == nil { return Reconciliation(pollingAfter: now) }
        let isSource = world.list(VolumeSnapshot.self, namespace: key.namespace).contains {
            $0.spec.source.persistentVolumeClaimName == key.name && !$0.isReady && !$0.metadata.isDeleting
        }
        guard !isSource else { return Reconciliation() }
        if let unread = world.undecodable(VolumeSnapshot.self).first(where: { $0.metadata.namespace == key.namespace })
        {
            return Reconciliation(failure: "the claim may be the source of a snapshot: \(unread)")
        }
        return Reconciliation([.removeFinalizer(SnapshotContract.claimFinalizer, from: claim)])
    }
}
