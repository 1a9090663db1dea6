internal import KubernetesAPI
internal import KubernetesClient

/// A snapshot that a driver has made, or is to make.
struct VolumeSnapshotContent: SnapshotObject {
    enum DeletionPolicy: String, Codable {
        case delete = "Delete"
        case retain = "Retain"
    }

    struct Spec: Codable {
        var driver: String
        var deletionPolicy: DeletionPolicy
        var source: Source
        var sourceVolumeMode: String?
        var volumeSnapshotClassName: String?
        var volumeSnapshotRef: CoreV1.ObjectReference
    }

    struct Source: Codable {
        var volumeHandle: String?
        var snapshotHandle: String?
    }

    struct Status: Codable, SnapshotProgress {
        var snapshotHandle: String?
        /// Nanoseconds since the epoch.
        var creationTime: Int64?
        /// Bytes.
        var restoreSize: Int64?
        var readyToUse: Bool?
        var error: VolumeSnapshotError?
    }

    static let isNamespaced = false

    var metadata: MetaV1.ObjectMeta
    var spec: Spec
    var status: Status?

    var isOfLocalDriver: Bool { self.spec.driver == LocalCSIDriver.name }
    var handle: LocalHandle? { self.status?.snapshotHandle.flatMap(LocalHandle.init(snapshotHandle:)) }

    /// The place where its data are, or are to be; nil until its volume's node is recorded, in an annotation that
    /// outlasts the volume.
    var location: LocalHandle? {
        if let given = self.spec.source.snapshotHandle?.nonEmpty { return LocalHandle(snapshotHandle: given) }
        let node = self.metadata.annotations[LocalCSIDriver.nodeKey]
        return node.map { LocalHandle(node: $0, id: "snapshot-\(self.referenceUID ?? "")") }
    }

    /// The snapshot that it is bound to, or meant for.
    var referenceKey: ObjectKey { ObjectKey(self.spec.volumeSnapshotRef) }

    /// Nil until it is bound.
    var referenceUID: String? { self.spec.volumeSnapshotRef.uid.nonEmpty }
}
