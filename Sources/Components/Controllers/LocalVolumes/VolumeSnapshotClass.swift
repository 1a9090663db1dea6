internal import KubernetesAPI

/// A driver's settings for new snapshots.
struct VolumeSnapshotClass: CustomResource {
    static let group = SnapshotContract.group
    static let isNamespaced = false

    var metadata: MetaV1.ObjectMeta
    var driver: String
    var deletionPolicy: VolumeSnapshotContent.DeletionPolicy
    var parameters: [String: String]?
}
