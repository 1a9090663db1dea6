internal import Blocking
internal import ControllerRuntime
internal import Core
package import KubernetesAPI
package import KubernetesClient
internal import NIOCore
package import VolumeCopies

/// The copies of local volumes on all nodes, as the nodes have just reported them.
package struct VolumeInventory: Sendable {
    /// The time that a node gets for its list, so that one that hangs holds up no other's volumes for long.
    private static let timeout = Duration.seconds(3)
    private static let measuringTimeout = Duration.seconds(60)
    /// Enough for some 30,000 copies on a node.
    private static let listBytesMax = 8 << 20

    /// The copies by their volumes' IDs, in the order of their nodes.
    package private(set) var copies: [String: [PlacedCopy]] = [:]
    /// The nodes with the driver that are not Ready, or have not answered.
    package private(set) var silentNodes: [String] = []
    /// The errors of those silent nodes that are Ready, and of a version that lists its copies.
    package private(set) var failures: [String: String] = [:]
    /// The nodes that have listed their copies.
    private(set) var answeringNodes: Set<String> = []

    /// Asks those of some nodes that run the driver, all at once.
    /// - Parameter measures: true to get the sizes of the copies' data, too.
    package init(of nodes: [CoreV1.Node], measures: Bool = false, client: KubernetesClient) async {
        let drivers = nodes.filter { $0.metadata.labels[LocalCSIDriver.nodeKey] != nil }
        let answers = await drivers.mapAtOnce { node -> Result<[VolumeCopy], any Error>? in
            guard node.status.isReady else { return nil }
            do {
                let request: CopyRequest = measures ? .measure : .list
                let copies: [VolumeCopy] = try await Self.ask(node.metadata.name, for: request, client: client)
                return .success(copies.filter(Self.isPlain))
            } catch {
                return (error as? StatusError)?.isNotFound == true ? nil : .failure(error)
            }
        }
        for (node, answer) in zip(drivers.map(\.metadata.name), answers) {
            if case .failure(let error) = answer {
                self.failures[node] = GoSyntax.quoted(String("\(error)".prefix(300)))
            }
            guard case .success(let copies) = answer else {
                self.silentNodes.append(node)
                continue
            }
            self.answeringNodes.insert(node)
            for copy in copies { self.copies[copy.volume, default: []].append(PlacedCopy(copy, on: node)) }
        }
    }

    /// Returns all that is known of a local volume; nil for a volume of another driver.
    package func state(of volume: CoreV1.PersistentVolume) -> LocalVolumeState? {
        guard let handle = LocalHandle(volume), let binding = volume.localBinding else { return nil }
        return self.state(of: handle.id, binding: binding)
    }

    /// Returns all that is known of a volume, with a state that it has or is to get.
    package func state(of id: String, binding: VolumeBinding) -> LocalVolumeState {
        // Its own node may be deleted, or not have registered its driver yet.
        let isUnknown = !self.answeringNodes.contains(binding.node) && !self.silentNodes.contains(binding.node)
        let silent = self.silentNodes + (isUnknown ? [binding.node] : [])
        return LocalVolumeState(binding: binding, copies: self.copies[id] ?? [], silentNodes: silent)
    }

    /// Returns the node that has the newest copy of a volume without a PersistentVolume; nil if none has one.
    func home(of id: String) -> String? {
        let own = self.copies[id]?.filter { CopyPlace.ofExistingVolume.contains($0.copy.place) }
        return own?.max { $0.copy.generation < $1.copy.generation }?.node
    }

    /// Has a node carry out an order.
    package static func send(_ order: CopyOrder, to node: String, client: KubernetesClient) async throws {
        var request = Self.request(.order, on: node)
        request.body = ByteBuffer(bytes: try CopyRequest.encode(order))
        _ = try await client.bytes(request)
    }

    /// Returns the list with which a node answers a request.
    static func ask<Item: Decodable & Sendable>(_ node: String, for name: CopyRequest, client: KubernetesClient)
        async throws -> [Item]
    {
        try await SystemWallClock().withTimeout(
            name == .measure ? Self.measuringTimeout : Self.timeout,
            throwing: ReconcileError("it takes too long")
        ) {
            let body = try await client.stream(Self.request(name, on: node))
            var bytes: [UInt8] = []
            // A list that is cut off does not decode, and its node counts as silent.
            while bytes.count < Self.listBytesMax, let chunk = try await body.next() {
                bytes += chunk.readableBytesView
            }
            return try CopyRequest.decode([Item].self, from: bytes)
        }
    }

    /// A node's words become parts of paths, and of commands that are suggested to an administrator.
    private static func isPlain(_ copy: VolumeCopy) -> Bool {
        let text = [copy.volume, copy.owner.claim.replacing("/", with: ""), copy.destination ?? ""].joined()
        return VolumeCopy.isPlain(text)
    }

    private static func request(_ name: CopyRequest, on node: String) -> APIRequest {
        let path = "proxy/\(CopyRequest.segment)/\(name.rawValue)"
        return APIRequest(.create, CoreV1.Node.resource, name: node, subresource: path)
    }
}
