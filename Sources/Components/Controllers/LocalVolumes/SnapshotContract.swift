/// The names of the external-snapshotter's API, `snapshot.storage.k8s.io/v1`. Objects, finalizers and annotations are
/// called as its snapshot-controller calls them, so that one which is installed for other drivers does the same work
/// and no other.
enum SnapshotContract {
    static let group = "snapshot.storage.k8s.io"

    static let snapshotFinalizers = [
        "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection",
        "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection",
    ]
    static let contentFinalizer = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection"
    static let claimFinalizer = "snapshot.storage.kubernetes.io/pvc-as-source-protection"
    static let beingDeleted = "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted"
    static let defaultClass = "snapshot.storage.kubernetes.io/is-default-class"

    /// Our annotation that marks a snapshot as the local driver's. Its value is the name of the content.
    static let contentAnnotation = "local.martlet.io/content"
}
