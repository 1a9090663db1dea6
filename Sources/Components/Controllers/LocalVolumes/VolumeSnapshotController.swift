internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The snapshot-controller for volumes of the local driver: gives each VolumeSnapshot its content, and reports on it.
struct VolumeSnapshotController: Controller {
    static let name = "local-snapshot-controller"
    static let eventSource = "snapshot-controller"

    /// Snapshots by the name of their content.
    private static let byContent = ObjectIndex("snapshotContent") { message in
        let metadata: MetaV1.ObjectMeta = message[1]
        return metadata.annotations[SnapshotContract.contentAnnotation].map { [$0] } ?? []
    }

    var watches: [Watch<ObjectKey>] {
        [
            .reading(CoreV1.PersistentVolume.self),
            Watch(CoreV1.PersistentVolumeClaim.resource) { change, _ in
                let source = change.latest.flatMap { CoreV1.PersistentVolumeClaim(underlying: $0).restoredSnapshot }
                return source.map { [ObjectKey(namespace: change.metadata.namespace, name: $0)] } ?? []
            },
            .custom(indexes: [Self.byContent]) { resource, change, world in
                if resource == SnapshotContract.snapshots { return [ObjectKey(change.metadata)] }
                guard resource == SnapshotContract.contents else { return [] }
                return Array(world[SnapshotContract.snapshots].keys(by: Self.byContent.name, change.metadata.name))
            },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard world[SnapshotContract.snapshots][key] != nil else { return Reconciliation() }
        let world = copy world
        return Reconciliation(reading: key, in: SnapshotContract.snapshots) { json in
            guard let snapshot = json.map(SnapshotObject.init) else { return Reconciliation() }
            let binding = SnapshotBinding(snapshot: snapshot, world: world, now: now)
            return Reconciliation(reading: ObjectKey(name: binding.contentName), in: SnapshotContract.contents) {
                binding.reconcile($0.map(SnapshotObject.init))
            }
        }
    }
}

extension CoreV1.PersistentVolumeClaim {
    /// The name of the VolumeSnapshot that is its data source.
    var restoredSnapshot: String? {
        self.spec.dataSource.flatMap { $0.apiGroup == SnapshotContract.group ? $0.name : nil }
    }
}
