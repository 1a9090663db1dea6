internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Records the node's CSI drivers, and the node's ID for each driver, in the CSINode and in an annotation and labels of
/// the Node.
struct CSINodeRecorder: Sendable {
    let client: KubernetesClient
    let nodeName: String
    let clock: any WallClock

    private static let annotation = "csi.volume.kubernetes.io/nodeid"
    private static let attemptsMax = 10
    private static let pause = Duration.milliseconds(200)

    /// Records a driver, or removes it if `info` is nil.
    func record(_ driver: String, _ info: CSI.NodeGetInfoResponse?) async throws {
        if let info, info.nodeId.isEmpty { throw OperationError("error updating CSINode: nodeID must not be empty") }
        try await self.repeating {
            var node: CoreV1.Node = try await self.client.get(name: self.nodeName)
            let changed = try Self.noted(driver, info, on: node)
            guard changed != node else { return }
            node = changed
            try await self.client.update(node)
        }
        try await self.repeating {
            let node: CoreV1.Node = try await self.client.get(name: self.nodeName)
            do {
                let old: StorageV1.CSINode = try await self.client.get(name: self.nodeName)
                let new = Self.noted(driver, info, on: old)
                if new != old { try await self.client.update(new) }
            } catch let error as StatusError where error.isNotFound {
                guard info != nil else { return }
                try await self.client.create(Self.noted(driver, info, on: Self.make(for: node)))
            }
        }
    }

    /// Runs `body` with retries, because others change the same objects and a new Node may not exist yet.
    private func repeating(_ body: () async throws -> Void) async throws {
        for attempt in 1... {
            do {
                return try await body()
            } catch let error as StatusError
                where attempt < Self.attemptsMax && (error.isConflict || error.isNotFound || error.isAlreadyExists)
            {
                try await self.clock.sleep(for: Self.pause)
            }
        }
    }

    // MARK: Pure

    /// Returns an empty CSINode that the Node owns, so that it is deleted with the Node.
    static func make(for node: CoreV1.Node) -> StorageV1.CSINode {
        StorageV1.CSINode {
            $0.metadata.name = node.metadata.name
            $0.metadata.ownerReferences = [node.ownerReference]
        }
    }

    static func noted(
        _ driver: String,
        _ info: CSI.NodeGetInfoResponse?,
        on object: StorageV1.CSINode
    ) -> StorageV1.CSINode {
        var object = object
        // The entry keeps its place, or two drivers would change the object at each announcement.
        let place = object.spec.drivers.firstIndex { $0.name == driver } ?? object.spec.drivers.count
        object.spec.drivers.removeAll { $0.name == driver }
        guard let info else { return object }
        object.spec.drivers.insert(
            StorageV1.CSINodeDriver {
                $0.name = driver
                $0.nodeID = info.nodeId
                $0.topologyKeys = info.accessibleTopology.segments.keys.sorted()
                if info.maxVolumesPerNode > 0 {
                    $0.allocatable = StorageV1.VolumeNodeResources {
                        $0.count = Int32(clamping: info.maxVolumesPerNode)
                    }
                }
            },
            at: place
        )
        return object
    }

    static func noted(
        _ driver: String,
        _ info: CSI.NodeGetInfoResponse?,
        on node: CoreV1.Node
    ) throws -> CoreV1.Node {
        var node = node
        let text = node.metadata.annotations[Self.annotation] ?? "{}"
        var identifiers = (try? JSONParser.parse(Array(text.utf8)))?.object ?? JSONObject()
        identifiers[driver] = info.map { .string($0.nodeId) }
        if identifiers.isEmpty {
            node.metadata.annotations[Self.annotation] = nil
        } else {
            let json = JSONValue.object(identifiers).encoded
            node.metadata.annotations[Self.annotation] = String(decoding: json, as: UTF8.self)
        }
        for (key, value) in info?.accessibleTopology.segments ?? [:] {
            if let other = node.metadata.labels[key], other != value {
                throw OperationError(
                    "detected topology value collision: driver reported \"\(key)\":\"\(value)\""
                        + " but existing label is \"\(key)\":\"\(other)\""
                )
            }
            node.metadata.labels[key] = value
        }
        return node
    }
}
