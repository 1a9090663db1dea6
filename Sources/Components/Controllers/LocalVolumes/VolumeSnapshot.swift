internal import KubernetesAPI
internal import KubernetesClient

/// A user's request for a snapshot of a claim, or for one that exists already.
struct VolumeSnapshot: SnapshotObject {
    struct Spec: Codable {
        var source: Source
        var volumeSnapshotClassName: String?
    }

    struct Source: Codable {
        var persistentVolumeClaimName: String?
        var volumeSnapshotContentName: String?
    }

    struct Status: Codable, SnapshotProgress {
        var boundVolumeSnapshotContentName: String?
        var creationTime: String?
        var restoreSize: Resource.Quantity?
        var readyToUse: Bool?
        var error: VolumeSnapshotError?
    }

    var metadata: MetaV1.ObjectMeta
    var spec: Spec
    var status: Status?

    /// The content's name. It never comes from the status or an annotation, which the snapshot's owner could point at
    /// another tenant's content.
    var contentName: String {
        self.spec.source.volumeSnapshotContentName?.nonEmpty ?? "snapcontent-\(self.metadata.uid)"
    }
}
