package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Creates VolumeAttachments for the CSI volumes that pods use, if the driver requires attaching, and deletes them when
/// the last such pod on the node is gone. The driver's own controller does the attaching.
///
/// An iSCSI volume gets one in the name of Martlet's own driver. Nothing is attached for it, but the kubelet waits for
/// the object, so that two nodes never mount one file system.
///
/// A kubelet deletes a pod's object only after it has unmounted the pod's volumes, so that nothing is detached while it
/// is still mounted.
package struct VolumeAttachmentController: Controller {
    package static let name = "attachdetach-controller"

    private static let byVolume = ObjectIndex("volume") { message in
        guard message.schema == StorageV1.VolumeAttachment.schema else { return [] }
        let source = StorageV1.VolumeAttachment(underlying: message).spec.source
        return [source.persistentVolumeName].compactMap { $0 }
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.PersistentVolume.self),
            Watch(StorageV1.CSIDriver.resource) { change, world in
                let own = world.list(StorageV1.VolumeAttachment.self).filter {
                    $0.spec.attacher == change.metadata.name
                }
                return Set(own.compactMap(\.spec.source.persistentVolumeName)).sorted().map { ObjectKey(name: $0) }
            },
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, _ in
                let claims = [change.old, change.new].compactMap { $0 }.map(CoreV1.PersistentVolumeClaim.init)
                return Set(claims.map(\.spec.volumeName)).filter { !$0.isEmpty }.sorted().map { ObjectKey(name: $0) }
            },
            Watch(CoreV1.Pod.resource, indexes: [ClaimProtectionController.byClaim]) { change, world in
                let pods = [change.old, change.new].compactMap { $0 }.map(CoreV1.Pod.init)
                let names = Set(pods.flatMap(ClaimProtectionController.claims))
                return names.sorted().compactMap { name in
                    let key = ObjectKey(namespace: change.metadata.namespace, name: name)
                    let volume = world.get(CoreV1.PersistentVolumeClaim.self, key)?.spec.volumeName ?? ""
                    return volume.isEmpty ? nil : ObjectKey(name: volume)
                }
            },
            Watch(StorageV1.VolumeAttachment.resource, indexes: [Self.byVolume]) { change, _ in
                let objects = [change.old, change.new].compactMap { $0 }.map(StorageV1.VolumeAttachment.init)
                return Set(objects.compactMap(\.spec.source.persistentVolumeName)).sorted().map { ObjectKey(name: $0) }
            },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        // Attachments that somebody else created are left alone.
        let present = world.list(StorageV1.VolumeAttachment.self, by: Self.byVolume, key.name)
            .filter { Self.isNamedByController($0.metadata) }
        guard let volume = world.get(CoreV1.PersistentVolume.self, key), let source = Self.attacher(of: volume, world)
        else { return Reconciliation(Self.detach(present, but: [])) }
        let pods = Self.users(of: volume, world)
        let using = Set(pods.map(\.spec.nodeName))
        var writes = Self.detach(present, but: using)
        let running = Set(pods.filter { ![.succeeded, .failed].contains($0.status.phase) }.map(\.spec.nodeName))
        let attached = Set(present.map(\.spec.nodeName))
        let isShared = volume.spec.accessModes.contains { $0 == .readWriteMany || $0 == .readOnlyMany }
        for node in running.subtracting(attached).sorted() {
            // A volume that only one node may have goes to the next node once it is detached.
            guard isShared || (attached.isEmpty && writes.isEmpty) else { break }
            writes.append(.create(Self.attachment(of: volume, source, to: node)).tolerating(.alreadyExists))
        }
        return Reconciliation(writes)
    }

    /// The driver that attaches a volume, with its ID for the volume; nil if the volume needs no attaching.
    private static func attacher(of volume: CoreV1.PersistentVolume, _ world: borrowing World)
        -> (driver: String, handle: String)?
    {
        let source = volume.spec.persistentVolumeSource
        if source.iscsi != nil { return (LocalCSIDriver.name, volume.metadata.name) }
        guard let csi = source.csi,
            world.get(StorageV1.CSIDriver.self, ObjectKey(name: csi.driver))?.spec.attachRequired ?? true
        else { return nil }
        return (csi.driver, csi.volumeHandle)
    }

    /// True if the name has this controller's form: `csi-` and a hash of the volume and the node, which may both be
    /// gone.
    private static func isNamedByController(_ metadata: MetaV1.ObjectMeta) -> Bool {
        metadata.name.hasPrefix("csi-") && metadata.name.utf8.count == "csi-".utf8.count + 64
    }

    /// The pods on nodes that use the claim to which a volume is bound.
    private static func users(of volume: CoreV1.PersistentVolume, _ world: borrowing World) -> [CoreV1.Pod] {
        guard let reference = volume.spec.claimRef else { return [] }
        let key = ObjectKey(namespace: reference.namespace, name: reference.name)
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key), claim.metadata.uid == reference.uid,
            claim.spec.volumeName == volume.metadata.name
        else { return [] }
        let pods = world.list(
            CoreV1.Pod.self,
            by: ClaimProtectionController.byClaim,
            "\(key.namespace)/\(key.name)"
        )
        return pods.filter { !$0.spec.nodeName.isEmpty }
    }

    private static func detach(_ present: [StorageV1.VolumeAttachment], but nodes: Set<String>) -> [Write] {
        let sorted = present.sorted { $0.metadata.name < $1.metadata.name }
        return sorted.filter { !nodes.contains($0.spec.nodeName) && !$0.metadata.isDeleting }.map { .delete($0) }
    }

    private static func attachment(
        of volume: CoreV1.PersistentVolume,
        _ source: (driver: String, handle: String),
        to node: String
    ) -> StorageV1.VolumeAttachment {
        StorageV1.VolumeAttachment {
            $0.metadata.name = HashName.volumeAttachment(
                handle: source.handle,
                driver: source.driver,
                node: node
            )
            $0.spec.attacher = source.driver
            $0.spec.nodeName = node
            $0.spec.source.persistentVolumeName = volume.metadata.name
        }
    }
}
