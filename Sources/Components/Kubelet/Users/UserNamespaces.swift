internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux
internal import Wire

/// Allocates host ID ranges to pods with their own user namespace (KEP-127). No two pods' ranges overlap.
///
/// A pod's range is recorded in its directory, in the format of Kubernetes' kubelet, and is free again once that
/// directory is gone.
struct UserNamespaces: Sendable {
    private static let idsPerPod: UInt32 = 65_536

    /// The parent of the pod directories.
    private let directory: String
    private let podsMax: UInt32
    /// One pod at a time looks for a range.
    private let choice = KeyedLock()

    init(_ configuration: Kubelet.Configuration) {
        self.directory = "\(configuration.rootDirectory)/pods"
        // The number of ranges is limited by the 32-bit ID space.
        self.podsMax = min(UInt32(clamping: configuration.maxPods), .max / Self.idsPerPod - 1)
    }

    /// Returns the CRI user namespace of a pod, whose directory must exist; nil if the pod uses the host's users.
    func namespace(for pod: CoreV1.Pod) async throws -> CRI.UserNamespace? {
        guard pod.spec.hostUsers == false else { return nil }
        let uid = pod.metadata.uid
        let first = try await self.choice.with("") { try await FileThreads.run { try self.range(of: uid) } }
        let ids = CRI.IDMapping {
            $0.hostId = first
            $0.length = Self.idsPerPod
        }
        return CRI.UserNamespace {
            $0.mode = .pod
            $0.uids = [ids]
            $0.gids = [ids]
        }
    }

    private func range(of uid: String) throws -> UInt32 {
        if let first = self.noted(uid) { return first }
        let taken = Set(try Files.names(in: self.directory).compactMap(self.noted))
        // The first range is the machine's own.
        let all = (1...max(1, self.podsMax)).lazy.map { $0 * Self.idsPerPod }
        guard let free = all.first(where: { !taken.contains($0) }) else {
            throw OperationError("could not find an empty slot to allocate a user namespace")
        }
        let mapping: JSONValue = [
            ["hostId": .integer(Int64(free)), "containerId": 0, "length": .integer(Int64(Self.idsPerPod))]
        ]
        let json: JSONValue = ["uidMappings": mapping, "gidMappings": mapping]
        try Files.replace(self.note(uid), with: json.encoded)
        return free
    }

    private func note(_ uid: String) -> String { "\(self.directory)/\(uid)/userns" }

    private func noted(_ uid: String) -> UInt32? {
        guard let bytes = try? Files.read(self.note(uid)), let json = try? JSONParser.parse(bytes) else { return nil }
        return json["uidMappings"]?.array?.first?["hostId"]?.integer.flatMap { UInt32(exactly: $0) }
    }
}
