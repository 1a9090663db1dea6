internal import ControllerRuntime
internal import Core
internal import Documents
package import KubernetesAPI
internal import KubernetesClient
internal import RPC

/// The external-provisioner of the local driver: creates a volume for each PVC that the binder hands to it.
struct LocalVolumeProvisioner: Controller {
    static let name = "local-volume-provisioner"
    static let eventSource = LocalCSIDriver.name
    /// The finalizer that holds a PVC while a copy is made for it, so that deleting it meanwhile leaves no data behind.
    /// The annotation of the same name holds the node's name.
    static let copying = "local.martlet.io/copying"

    /// The time at which it began to run.
    let started: Instant

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolumeClaim.self),
            Watch(CoreV1.PersistentVolume.resource) { change, _ in
                let claim = change.new.flatMap { CoreV1.PersistentVolume(underlying: $0).spec.claimRef }
                return claim.map { [ObjectKey($0)] } ?? []
            },
            Watch(StorageV1.StorageClass.resource) { _, world in Self.waiting(world) },
            Watch(CoreV1.ResourceQuota.resource) { change, world in
                Self.waiting(world, namespace: change.metadata.namespace)
            },
            Watch(CoreV1.Namespace.resource) { change, world in Self.waiting(world, namespace: change.metadata.name) },
            .reading(StorageV1.CSIDriver.self),
            DriverNode.watch { _, world in Self.waiting(world) },
            Watch(VolumeSnapshot.self) { Self.waiting($1, namespace: $0.metadata.namespace) },
            Watch(VolumeSnapshotContent.self) { Self.waiting($1, namespace: $0.referenceKey.namespace) },
        ]
    }

    private static func waiting(_ world: borrowing World, namespace: String? = nil) -> [ObjectKey] {
        let claims = world.list(CoreV1.PersistentVolumeClaim.self, namespace: namespace)
        return claims.filter { $0.spec.volumeName.isEmpty }.map { ObjectKey($0.metadata) }
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key) else { return Reconciliation() }
        let made = world.get(CoreV1.PersistentVolume.self, ObjectKey(name: claim.provisionedName))
        // The volume that a claim recovers may still be that of its predecessor.
        let isMade = made != nil && (claim.formerVolume == nil || made?.spec.claimRef?.uid == claim.metadata.uid)
        let isWaiting = !claim.metadata.isDeleting && claim.spec.volumeName.isEmpty
        if isMade || !isWaiting {
            // Until it is bound, only its annotation says that a claim has a recovered volume, and needs no new one.
            guard claim.metadata.finalizers.contains(Self.copying), !isWaiting || claim.formerVolume == nil else {
                return Reconciliation()
            }
            let isInUse = world.get(CoreV1.PersistentVolume.self, ObjectKey(name: claim.newVolumeName)) != nil
            guard !isMade, !isInUse, claim.spec.volumeName != claim.newVolumeName else { return Self.release(claim) }
            return Self.abandonCopy(for: claim, world, now: now)
        }
        guard claim.metadata.annotations[VolumeAnnotation.storageProvisioner] == LocalCSIDriver.name,
            let storageClass = world.storageClass(of: claim),
            storageClass.provisioner == LocalCSIDriver.name,
            let namespace = world.get(CoreV1.Namespace.self, ObjectKey(name: key.namespace))
        else { return Reconciliation() }
        if let text = Self.evadedQuota(of: claim, world) {
            var rejection = Reconciliation()
            rejection.events = [EventNote(object: claim, type: .warning, reason: "ProvisioningFailed", message: text)]
            return rejection
        }
        let provisioning = ClaimProvisioning(
            claim: claim,
            storageClass: storageClass,
            tenant: namespace.firstUID,
            started: self.started,
            world: copy world,
            now: now
        )
        return provisioning.reconcile()
    }

    /// Returns the message for a PVC that would pass a quota on the class that stands in for its own. Quotas count a
    /// PVC under the name that it gives.
    private static func evadedQuota(of claim: CoreV1.PersistentVolumeClaim, _ world: borrowing World) -> String? {
        let local = StorageV1.StorageClass.localName
        let alias = claim.className
        guard world.get(StorageV1.StorageClass.self, ObjectKey(name: alias)) == nil else { return nil }
        let limits = world.list(CoreV1.ResourceQuota.self, namespace: claim.metadata.namespace).flatMap {
            $0.spec.hard.keys
        }
        let evaded = limits.sorted().first {
            $0.hasPrefix(local + ".storageclass.") && !limits.contains(alias + $0.trimmingPrefix(local))
        }
        return evaded.map {
            "the quota \($0) would not count this claim: use the class \"\(local)\", or add a quota on " + alias
                + $0.trimmingPrefix(local)
        }
    }

    private static func abandonCopy(
        for claim: CoreV1.PersistentVolumeClaim,
        _ world: borrowing World,
        now: Instant
    ) -> Reconciliation {
        let node = claim.metadata.annotations[Self.copying] ?? ""
        let state = DriverNode(named: node, world)
        guard state == .ready else { return state == .notReady ? Reconciliation() : Self.release(claim) }
        // Never the former volume: anybody can name another's volume as that.
        let request = CSI.DeleteVolumeRequest { $0.volumeId = claim.newVolumeName }
        return Reconciliation(calling: CSI.ControllerService.deleteVolume, request, on: node) { answer in
            guard case .failure(let status) = answer else { return Self.release(claim) }
            return status.isUnderWay ? Reconciliation(pollingAfter: now) : Reconciliation(failure: status.eventText)
        }
    }

    private static func release(_ claim: CoreV1.PersistentVolumeClaim) -> Reconciliation {
        var annotations: JSONObject = [Self.copying: nil, LocalCSIDriver.formerVolumeKey: nil]
        // The copy is where its source is. If the scheduler chose another node, this has it choose anew.
        if claim.metadata.annotations[VolumeAnnotation.selectedNode] != claim.metadata.annotations[Self.copying] {
            annotations[VolumeAnnotation.selectedNode] = .null
        }
        let changes: JSONObject = [
            "finalizers": JSONValue(strings: claim.metadata.finalizers.filter { $0 != Self.copying }),
            "annotations": .object(annotations),
        ]
        return Reconciliation([.patchMetadata(claim.metadata, in: CoreV1.PersistentVolumeClaim.resource, changes)])
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// The name of the volume that it gets, in the API and on the node. A volume keeps its name when it is recovered.
    var provisionedName: String { self.formerVolume ?? self.newVolumeName }

    /// True if it has no volume yet, and is to get the local one with this ID.
    package func awaits(volume id: String) -> Bool {
        self.spec.volumeName.isEmpty && !self.metadata.isDeleting && self.provisionedName == id
    }

    /// The deleted volume whose data it asks for.
    var formerVolume: String? { self.metadata.annotations[LocalCSIDriver.formerVolumeKey] }

    fileprivate var newVolumeName: String { "pvc-\(self.metadata.uid)" }
}
