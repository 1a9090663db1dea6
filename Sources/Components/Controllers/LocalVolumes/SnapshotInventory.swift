internal import Blocking
internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
package import KubernetesClient
internal import VolumeCopies

/// The local snapshots whose objects and data do not fit together, as after a restore.
package struct SnapshotInventory: Sendable {
    /// The VolumeSnapshots that look ready, and whose node has no data for them.
    package private(set) var missing: [(snapshot: ObjectKey, content: String, node: String)] = []
    /// The data that no VolumeSnapshotContent names. Backup tools leave such data on purpose.
    package private(set) var strays: [LocalHandle] = []

    /// Asks the API, and the nodes that have just listed their volumes. A node that does not answer is left out.
    /// - Throws: the API's error, unless the cluster merely has no snapshots' CRDs.
    package init(beside volumes: VolumeInventory, client: KubernetesClient) async throws {
        guard let before = try await Self.contents(client) else { return }
        let nodes = volumes.answeringNodes.sorted()
        let answers: [[String]?] = await nodes.mapAtOnce {
            try? await VolumeInventory.ask($0, for: .snapshots, client: client)
        }
        // Snapshots come and go meanwhile, so only what holds both before and after the nodes' answers counts.
        let after = try await Self.contents(client) ?? []
        let named = Set((before + after).compactMap(\.location))
        let readyBefore = Set(before.filter(\.isReady).map(\.metadata.uid))
        let ready = after.filter { readyBefore.contains($0.metadata.uid) && !$0.metadata.isDeleting }
        for case (let node, let ids?) in zip(nodes, answers) {
            let found = ids.filter(VolumeCopy.isPlain).sorted().map { LocalHandle(node: node, id: $0) }
            let absent = named.filter { $0.node == node }.subtracting(found)
            self.strays += found.filter { !named.contains($0) }
            let lost = ready.filter { $0.location.map(absent.contains) == true }
            self.missing += lost.map { ($0.referenceKey, $0.metadata.name, node) }
        }
    }

    /// Returns the contents of the local driver; nil if their CRD is not installed.
    private static func contents(_ client: KubernetesClient) async throws -> [VolumeSnapshotContent]? {
        do {
            return try await client.list(VolumeSnapshotContent.self).items.filter(\.isOfLocalDriver)
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }
}
