internal import ControllerRuntime
package import KubernetesAPI
internal import KubernetesClient
internal import VolumeCopies

/// The state of a node, as far as its driver can be called.
enum DriverNode: Hashable, Sendable {
    case gone, notReady, unregistered, ready

    init(_ node: CoreV1.Node?) {
        guard let node else {
            self = .gone
            return
        }
        let isReady = node.status.isReady
        self = !isReady ? .notReady : node.metadata.labels[LocalCSIDriver.nodeKey] == nil ? .unregistered : .ready
    }

    init(named name: String, _ world: borrowing World) {
        self.init(world.get(CoreV1.Node.self, ObjectKey(name: name)))
    }

    /// The reason not to call; nil if there is none. A call to a node that is down would hold a worker for long.
    func blocker(_ name: String) -> String? {
        switch self {
        case .gone: "node \"\(name)\" not found"
        case .notReady: "node \"\(name)\" is not ready"
        case .unregistered: "node \"\(name)\" does not run the driver \(LocalCSIDriver.name)"
        case .ready: nil
        }
    }

    /// Returns a watch that queues work when a node's state changes, but not for its heartbeats.
    static func watch<Key>(_ keys: @escaping @Sendable (_ node: String, borrowing World) -> [Key]) -> Watch<Key> {
        Watch(CoreV1.Node.resource) { change, world in
            let states = [change.old, change.new].map { DriverNode($0.map(CoreV1.Node.init(underlying:))) }
            return states[0] == states[1] ? [] : keys(change.metadata.name, world)
        }
    }
}

/// The location of a volume or a snapshot of the local driver.
package struct LocalHandle: Hashable, Sendable {
    package var node: String
    /// The driver's ID for it.
    package var id: String

    /// A snapshot's handle, which has to name the node: a VolumeSnapshotContent has no topology.
    package var snapshotHandle: String { "\(self.node)/\(self.id)" }
}

extension LocalHandle {
    /// Nil for a volume of another driver, or one whose node affinity names no node.
    package init?(_ volume: CoreV1.PersistentVolume?) {
        guard let source = volume?.spec.persistentVolumeSource.csi, let node = volume?.localNode?.nonEmpty else {
            return nil
        }
        self.init(node: node, id: source.volumeHandle)
    }

    /// Returns the node affinity of a volume on a node.
    static func affinity(to node: String) -> CoreV1.VolumeNodeAffinity {
        let requirement = CoreV1.NodeSelectorRequirement {
            $0.key = LocalCSIDriver.nodeKey
            $0.operator = .in
            $0.values = [node]
        }
        let term = CoreV1.NodeSelectorTerm { $0.matchExpressions = [requirement] }
        return CoreV1.VolumeNodeAffinity { $0.required = CoreV1.NodeSelector { $0.nodeSelectorTerms = [term] } }
    }

    init?(snapshotHandle: String) {
        let parts = snapshotHandle.split(separator: "/")
        guard parts.count == 2 else { return nil }
        self.init(node: String(parts[0]), id: String(parts[1]))
    }
}

extension World {
    /// The generation of a local volume, as a parameter for the driver; nil if no PersistentVolume has that ID.
    func generation(ofVolume id: String) -> String? {
        let volume = self.list(CoreV1.PersistentVolume.self).first { LocalHandle($0)?.id == id }
        return volume?.localBinding.map { "\($0.generation)" }
    }

    /// The volume of a claim, if both say that they are bound to each other.
    func boundVolume(of claim: CoreV1.PersistentVolumeClaim) -> CoreV1.PersistentVolume? {
        let volume = self.get(CoreV1.PersistentVolume.self, ObjectKey(name: claim.spec.volumeName))
        return claim.status.phase == .bound && volume?.spec.claimRef?.uid == claim.metadata.uid ? volume : nil
    }
}
