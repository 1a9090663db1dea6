internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The snapshot-controller for volumes of the local driver: gives each VolumeSnapshot its content, and reports on it.
struct VolumeSnapshotController: Controller {
    static let name = "local-snapshot-controller"
    static let eventSource = "snapshot-controller"

    /// Snapshots by the name of their content.
    private static let byContent = ObjectIndex("snapshotContent", of: VolumeSnapshot.self) { [$0.contentName] }

    var watches: [Watch<ObjectKey>] {
        [
            .reading(CoreV1.PersistentVolume.self),
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, _ in
                let source = change.latest.flatMap { CoreV1.PersistentVolumeClaim(underlying: $0).restoredSnapshot }
                return source.map { [ObjectKey(namespace: change.metadata.namespace, name: $0)] } ?? []
            },
            // Most clusters lack these CRDs, and must not be asked for them again and again.
            .objects(VolumeSnapshot.self, indexes: [Self.byContent]).served(inAnyOf: ["v1"]),
            Watch(VolumeSnapshotContent.self) { content, world in
                world.list(VolumeSnapshot.self, by: Self.byContent, content.metadata.name).map(\.key)
            }.served(inAnyOf: ["v1"]),
            Watch(VolumeSnapshotClass.self) { _, world in
                world.list(VolumeSnapshot.self).filter { !$0.isReady }.map(\.key)
            }.served(inAnyOf: ["v1"]),
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let snapshot = world.get(VolumeSnapshot.self, key) else { return Reconciliation() }
        let binding = SnapshotBinding(snapshot: snapshot, world: copy world, now: now)
        let contentKey = ObjectKey(name: snapshot.contentName)
        let content = world.get(VolumeSnapshotContent.self, contentKey)
        guard content == nil || snapshot.metadata.isDeleting else { return binding.reconcile(content) }
        // A content must not be deleted, left behind or reported as missing on the word of the cache alone.
        return Reconciliation(confirming: content, at: contentKey, now: now) { binding.reconcile(content) }
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// The name of the VolumeSnapshot that is its data source.
    var restoredSnapshot: String? {
        self.spec.dataSource.flatMap { $0.apiGroup == SnapshotContract.group ? $0.name : nil }
    }
}
