internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import RPC

/// The reclaim policy `Delete` for volumes of the local driver: removes the data, then the PersistentVolume.
struct LocalVolumeReclaimer: Controller {
    static let name = "local-volume-reclaimer"
    static let eventSource = LocalCSIDriver.name
    /// Keeps a volume that is deleted before its claim until its data are gone (KEP-2644).
    static let finalizer = "external-provisioner.volume.kubernetes.io/finalizer"

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolume.self),
            DriverNode.watch { node, world in
                let volumes = world.list(CoreV1.PersistentVolume.self)
                return volumes.filter { LocalHandle($0)?.node == node }.map { ObjectKey($0.metadata) }
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let volume = world.get(CoreV1.PersistentVolume.self, key), let handle = LocalHandle(volume),
            volume.metadata.annotations[VolumeAnnotation.provisionedBy] == LocalCSIDriver.name
        else { return Reconciliation() }
        guard volume.spec.persistentVolumeReclaimPolicy == .delete else { return Self.hold(volume, false) }
        let isDeleting = volume.metadata.isDeleting
        guard volume.isReleased else {
            return isDeleting ? Reconciliation() : Self.hold(volume, true)
        }
        // Without the finalizer the data are gone, or somebody wants them to stay.
        if isDeleting, !volume.metadata.finalizers.contains(Self.finalizer) { return Reconciliation() }
        let node = DriverNode(named: handle.node, world)
        // A deleted node may come back with its disk, so the data are given up only if somebody deletes the PV.
        if node == .gone, isDeleting { return Self.hold(volume, false) }
        if let blocker = node.blocker(handle.node) { return Self.failed(volume, blocker) }
        return Self.confirmingRelease(of: volume) { Self.delete(volume, handle, now: now) }
    }

    /// Confirms the release with the server before deleting: caches may lack a PVC, or a recent change to `Retain`.
    private static func confirmingRelease(
        of volume: CoreV1.PersistentVolume,
        then delete: @escaping @Sendable () -> Reconciliation
    ) -> Reconciliation {
        Reconciliation(reading: ObjectKey(volume.metadata), in: CoreV1.PersistentVolume.resource) { current in
            guard current?["metadata"]?["resourceVersion"]?.string == volume.metadata.resourceVersion else {
                return Reconciliation()
            }
            guard let reference = volume.spec.claimRef else { return delete() }
            let key = ObjectKey(reference)
            return Reconciliation(reading: key, in: CoreV1.PersistentVolumeClaim.resource) { claim in
                let bound = claim?["spec"]?["volumeName"]?.string ?? volume.metadata.name
                let isClaimed = claim?["metadata"]?["uid"]?.string == reference.uid && bound == volume.metadata.name
                return isClaimed ? Reconciliation(failure: "claim \(key) still exists") : delete()
            }
        }
    }

    private static func delete(_ volume: CoreV1.PersistentVolume, _ handle: LocalHandle, now: Instant) -> Reconciliation
    {
        let request = CSI.DeleteVolumeRequest {
            $0.volumeId = handle.id
            $0.secrets[LocalCSIDriver.lastClaimKey] = volume.claim ?? ""
        }
        return Reconciliation(calling: CSI.ControllerService.deleteVolume, request, on: handle.node) { answer in
            guard case .failure(let status) = answer else {
                return Reconciliation(Self.hold(volume, false).writes + [.delete(volume)])
            }
            return status.isUnderWay ? Reconciliation(pollingAfter: now) : Self.failed(volume, status.eventText)
        }
    }

    private static func hold(_ volume: CoreV1.PersistentVolume, _ isHeld: Bool) -> Reconciliation {
        Reconciliation(
            Write.setting(Self.finalizer, to: isHeld, on: volume.metadata, in: CoreV1.PersistentVolume.resource)
        )
    }

    private static func failed(_ volume: CoreV1.PersistentVolume, _ reason: String) -> Reconciliation {
        Reconciliation(failing: .init(to: volume.underlying), reason: "VolumeFailedDelete", reason)
    }
}

extension Write {
    /// The patch that puts a finalizer on an object or takes it off; none if it is so already.
    static func setting(
        _ finalizer: String,
        to isSet: Bool,
        on metadata: MetaV1.ObjectMeta,
        in resource: GroupVersionResource
    ) -> [Write] {
        guard metadata.finalizers.contains(finalizer) != isSet else { return [] }
        let others = metadata.finalizers.filter { $0 != finalizer }
        return [.patchFinalizers(isSet ? others + [finalizer] : others, of: metadata, in: resource)]
    }
}
