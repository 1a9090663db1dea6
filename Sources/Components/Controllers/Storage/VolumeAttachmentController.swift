package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Creates VolumeAttachments for the CSI volumes that pods use, if the driver requires attaching, and deletes them when
/// the last such pod on the node has ended. The driver's own controller does the attaching.
///
/// An iSCSI volume gets one in the name of Martlet's own driver. Nothing is attached for it, but the kubelet waits for
/// the object, so that two nodes never mount one file system.
///
/// A kubelet lists a volume in its Node's `volumesInUse` from before it mounts it until it has unmounted it. Meanwhile
/// the volume is not detached, unless the node has failed.
package struct VolumeAttachmentController: Controller {
    package static let name = "attachdetach-controller"

    /// The time for which an unreachable node keeps the volumes that it may still have mounted.
    private static let unmountTimeout = Duration.seconds(360)

    private static let byNode = ObjectIndex("attachedNode") { message in
        guard message.schema == StorageV1.VolumeAttachment.schema else { return [] }
        return [StorageV1.VolumeAttachment(underlying: message).spec.nodeName]
    }
    private static let byVolume = ObjectIndex("volume") { message in
        guard message.schema == StorageV1.VolumeAttachment.schema else { return [] }
        let source = StorageV1.VolumeAttachment(underlying: message).spec.source
        return [source.persistentVolumeName].compactMap { $0 }
    }
    private static let byDisk = ObjectIndex("disk") { message in
        guard message.schema == CoreV1.PersistentVolume.schema else { return [] }
        return [VolumeAttachmentController.disk(of: CoreV1.PersistentVolume(underlying: message))].compactMap { $0 }
    }

    /// The parts of a Node that decide whether its volumes may be detached.
    private struct Hold: Equatable {
        let volumesInUse: [String]
        let isOutOfService: Bool
        let unreachableSince: Instant?

        init(_ message: Message) {
            let node = CoreV1.Node(underlying: message)
            self.volumesInUse = node.status.volumesInUse
            self.isOutOfService = node.isOutOfService
            self.unreachableSince = node.unreachableSince
        }
    }

    /// A pod, with the PersistentVolume by which it uses a disk.
    private struct Use {
        let pod: CoreV1.Pod
        let volume: CoreV1.PersistentVolume

        func failure(_ step: String, _ cause: String) -> EventNote {
            let message = "\(step) for volume \"\(self.volume.metadata.name)\" \(cause)"
            return EventNote(object: self.pod, type: .warning, reason: "FailedAttachVolume", message: message)
        }

        /// The pods of other namespaces are only counted, since their names are not this tenant's business.
        func multiAttachFailure(holders: [CoreV1.Pod]) -> EventNote {
            let names = holders.filter { $0.metadata.namespace == self.pod.metadata.namespace }.map(\.metadata.name)
            var users: [String] = []
            if !names.isEmpty { users.append("pod(s) " + names.sorted().joined(separator: ", ")) }
            if holders.count > names.count {
                users.append("\(holders.count - names.count) pod(s) in different namespaces")
            }
            let state =
                users.isEmpty
                ? "exclusively attached to one node, waiting on detach before it can be attached to another node"
                : "used by " + users.joined(separator: " and ")
            return self.failure("Waiting for detach", "Volume is already \(state)")
        }
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Self.watch(CoreV1.PersistentVolume.resource, indexes: [Self.byDisk]) { change, world in
                // If the volume that stood for a disk has gone, the next one takes over.
                let old = change.old.map { CoreV1.PersistentVolume(underlying: $0) }
                return [change.metadata.name, old.flatMap { Self.firstName(ofDiskOf: $0, world) }].compactMap { $0 }
            },
            Self.watch(StorageV1.CSIDriver.resource) { change, world in
                // A driver may come back with another `attachRequired`.
                let volumes = world.list(CoreV1.PersistentVolume.self).filter {
                    $0.spec.persistentVolumeSource.csi?.driver == change.metadata.name
                }
                return volumes.map(\.metadata.name)
            },
            Self.watch(CoreV1.Node.resource) { change, world in
                guard change.old.map(Hold.init) != change.new.map(Hold.init) else { return [] }
                let own = world.list(StorageV1.VolumeAttachment.self, by: Self.byNode, change.metadata.name)
                return own.compactMap(\.spec.source.persistentVolumeName)
            },
            Self.watch(CoreV1.PersistentVolumeClaim.resource) { change, _ in
                [change.old, change.new].compactMap { $0 }.map {
                    CoreV1.PersistentVolumeClaim(underlying: $0).spec.volumeName
                }
            },
            Self.watch(CoreV1.Pod.resource, indexes: [ClaimProtectionController.byClaim]) { change, world in
                let pods = [change.old, change.new].compactMap { $0 }.map(CoreV1.Pod.init)
                return Set(pods.flatMap(ClaimProtectionController.claims)).compactMap { name in
                    let key = ObjectKey(namespace: change.metadata.namespace, name: name)
                    return world.get(CoreV1.PersistentVolumeClaim.self, key)?.spec.volumeName
                }
            },
            Self.watch(StorageV1.VolumeAttachment.resource, indexes: [Self.byVolume, Self.byNode]) { change, _ in
                let attachments = [change.old, change.new].compactMap { $0 }.map(StorageV1.VolumeAttachment.init)
                return attachments.compactMap(\.spec.source.persistentVolumeName)
            },
        ]
    }

    /// Returns a watch that enqueues the disks of some PersistentVolumes. Several of those may name one disk. The first
    /// by name stands for it, since two keys could attach it to two nodes at the same moment.
    private static func watch(
        _ resource: GroupVersionResource,
        indexes: [ObjectIndex] = [],
        volumes: @escaping @Sendable (ObjectChange, borrowing World) -> [String]
    ) -> Watch<ObjectKey> {
        Watch(resource, indexes: indexes) { change, world in
            Set(volumes(change, world)).subtracting([""]).sorted().map { name in
                let volume = world.get(CoreV1.PersistentVolume.self, ObjectKey(name: name))
                return ObjectKey(name: volume.flatMap { Self.firstName(ofDiskOf: $0, world) } ?? name)
            }
        }
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        var result = Reconciliation()
        let volumes = world.get(CoreV1.PersistentVolume.self, key).map { Self.volumes(ofDiskOf: $0, world) } ?? []
        let names = volumes.isEmpty ? [key.name] : volumes.map(\.metadata.name)
        // Another volume has come to stand for the disk since this key was enqueued.
        guard names.first == key.name else { return result }
        let present = Self.attachments(of: names, world)
        guard let source = volumes.first.flatMap({ Self.attacher(of: $0, world) }) else {
            for attachment in present where !attachment.metadata.isDeleting {
                Self.detach(attachment, world, now: now, into: &result)
            }
            return result
        }
        let uses = volumes.flatMap { volume in Self.users(of: volume, world).map { Use(pod: $0, volume: volume) } }
        let usesByNode = Dictionary(grouping: uses, by: \.pod.spec.nodeName)
        for attachment in present where !attachment.metadata.isDeleting {
            guard let waiting = usesByNode[attachment.spec.nodeName] else {
                Self.detach(attachment, world, now: now, into: &result)
                continue
            }
            guard !attachment.status.attached, let error = attachment.status.attachError else { continue }
            result.events += waiting.map { $0.failure("AttachVolume.Attach failed", ": \(error.message)") }
        }
        var attached = Set(present.map(\.spec.nodeName))
        // A node may still have the disk mounted after its last pod, so the attachment's own volume counts too.
        let exclusive = Set(volumes.filter { !$0.isShared }.map(\.metadata.name))
        var isShared = present.allSatisfy { attachment in
            !exclusive.contains(attachment.spec.source.persistentVolumeName ?? "")
                && (usesByNode[attachment.spec.nodeName] ?? []).allSatisfy(\.volume.isShared)
        }
        for (node, waiting) in usesByNode.sorted(by: { $0.key < $1.key }) where !attached.contains(node) {
            let mayShare = isShared && waiting.allSatisfy(\.volume.isShared)
            // A volume that only one node may have goes to the next node once it is detached.
            guard let use = waiting.first, attached.isEmpty || mayShare else {
                let holders = attached.flatMap { usesByNode[$0] ?? [] }.map(\.pod)
                result.events += waiting.map { $0.multiAttachFailure(holders: holders) }
                continue
            }
            isShared = mayShare
            result.writes.append(.create(Self.attachment(of: use.volume, source, to: node)).tolerating(.alreadyExists))
            attached.insert(node)
        }
        return result
    }

    /// The driver and the handle of a CSI volume, as one name.
    private static func disk(of volume: CoreV1.PersistentVolume) -> String? {
        volume.spec.persistentVolumeSource.csi.map { HashName.volumeInUse(handle: $0.volumeHandle, driver: $0.driver) }
    }

    /// The PersistentVolumes that name the same disk as one, in the order of their names.
    private static func volumes(ofDiskOf volume: CoreV1.PersistentVolume, _ world: borrowing World)
        -> [CoreV1.PersistentVolume]
    {
        guard let disk = Self.disk(of: volume) else { return [volume] }
        return world.list(CoreV1.PersistentVolume.self, by: Self.byDisk, disk).sorted {
            $0.metadata.name < $1.metadata.name
        }
    }

    /// The first name among the PersistentVolumes that name the same disk as one; nil if it names none.
    private static func firstName(ofDiskOf volume: CoreV1.PersistentVolume, _ world: borrowing World) -> String? {
        guard let disk = Self.disk(of: volume) else { return nil }
        return world.list(CoreV1.PersistentVolume.self, by: Self.byDisk, disk).map(\.metadata.name).min()
    }

    /// The attachments of some volumes, by name. Those that somebody else created are left alone.
    private static func attachments(of volumes: [String], _ world: borrowing World) -> [StorageV1.VolumeAttachment] {
        let all = volumes.flatMap { world.list(StorageV1.VolumeAttachment.self, by: Self.byVolume, $0) }
        return all.filter { Self.isNamedByController($0.metadata) }.sorted { $0.metadata.name < $1.metadata.name }
    }

    /// Deletes an attachment that no pod needs, once its node has unmounted the volume or is given up.
    private static func detach(
        _ attachment: StorageV1.VolumeAttachment,
        _ world: borrowing World,
        now: Instant,
        into result: inout Reconciliation
    ) {
        let key = ObjectKey(name: attachment.spec.nodeName)
        let node = world.get(CoreV1.Node.self, key)
        if let node, Self.isInUse(attachment, on: node), !node.isOutOfService {
            guard let since = node.unreachableSince else { return }
            let deadline = since + Self.unmountTimeout
            guard deadline <= now else { return result.requeue(at: deadline) }
            result.warning = "detaching the volume by force from node \(key.name), which is unreachable"
        }
        // The cache may have seen a short pod end, and not yet that its node uses the volume.
        result.writes.append(Write(.requireVersion(CoreV1.Node.resource, key, node?.metadata.resourceVersion ?? "")))
        result.writes.append(.delete(attachment))
    }

    /// The volume's handle is matched by the attachment's name, since the PersistentVolume may be gone.
    private static func isInUse(_ attachment: StorageV1.VolumeAttachment, on node: CoreV1.Node) -> Bool {
        let driver = attachment.spec.attacher
        return node.status.volumesInUse.contains { name in
            let handle = String(name.trimmingPrefix(HashName.volumeInUse(handle: "", driver: driver)))
            let expected = HashName.volumeAttachment(handle: handle, driver: driver, node: node.metadata.name)
            return expected == attachment.metadata.name
        }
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

    /// The pods on nodes that use the claim to which a volume is bound, and have not ended.
    private static func users(of volume: CoreV1.PersistentVolume, _ world: borrowing World) -> [CoreV1.Pod] {
        guard let reference = volume.spec.claimRef else { return [] }
        let key = ObjectKey(reference)
        guard let claim = world.get(CoreV1.PersistentVolumeClaim.self, key), claim.metadata.uid == reference.uid,
            claim.spec.volumeName == volume.metadata.name
        else { return [] }
        let pods = world.list(
            CoreV1.Pod.self,
            by: ClaimProtectionController.byClaim,
            "\(key.namespace)/\(key.name)"
        )
        return pods.filter { !$0.spec.nodeName.isEmpty && !$0.status.hasTerminalPhase }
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

extension CoreV1.PersistentVolume {
    /// True if several nodes may have the volume at a time.
    fileprivate var isShared: Bool { self.spec.accessModes.contains { $0 == .readWriteMany || $0 == .readOnlyMany } }
}
