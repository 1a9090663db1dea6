internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux

/// Allocates host ID ranges to pods with their own user namespace (KEP-127). No two pods' ranges overlap.
///
/// A pod's range is recorded in its directory, in the format of Kubernetes' kubelet, and is free again once that
/// directory is gone.
struct UserNamespaces: Sendable {
    /// The search for a free range begins below this ID. Some programs take IDs from 2³¹ on for negative numbers, and a
    /// node in a system container usually has only this many.
    private static let searchStartMax: Int64 = 1_000_000_000

    /// The parent of the pod directories.
    private let directory: String
    private let idsPerPod: Int64
    private let podsMax: Int
    /// One pod at a time looks for a range.
    private let choice = KeyedLock()
    private let random: @Sendable (ClosedRange<Int64>) -> Int64

    init(
        _ configuration: Kubelet.Configuration,
        random: @escaping @Sendable (ClosedRange<Int64>) -> Int64 = { .random(in: $0) }
    ) {
        self.random = random
        self.directory = "\(configuration.rootDirectory)/pods"
        self.idsPerPod = configuration.userIDsPerPod
        self.podsMax = max(1, configuration.maxPods)
    }

    /// Returns the CRI user namespace of a pod, whose directory must exist; nil if the pod uses the host's users.
    func namespace(for pod: CoreV1.Pod) async throws -> CRI.UserNamespace? {
        guard pod.spec.hostUsers == false else { return nil }
        let uid = pod.metadata.uid
        let range = try await self.choice.with("") { try await FileThreads.run { try self.range(of: uid) } }
        let ids = CRI.IDMapping {
            $0.hostId = UInt32(clamping: range.lowerBound)
            $0.length = UInt32(clamping: range.count)
        }
        return CRI.UserNamespace {
            $0.mode = .pod
            $0.uids = [ids]
            $0.gids = [ids]
        }
    }

    private func range(of uid: String) throws -> Range<Int64> {
        if let range = self.noted(uid) { return range }
        // Pods keep their ranges when `idsPerPod` changes, so those may have any size.
        let taken = try Files.names(in: self.directory).compactMap(self.noted)
        // The first range is the machine's own, and the last ID is not valid.
        let size = self.idsPerPod
        let count = Int64(UInt32.max) / size - 1
        // A random range is unlikely to be that of an earlier pod, or of a pod on another node.
        let start = self.random(0...max(0, Self.searchStartMax / size - 2))
        let firsts = (0..<max(0, count)).lazy.map { (step: Int64) -> Int64 in (1 + (start + step) % count) * size }
        let all = firsts.map { $0..<$0 + size }
        guard taken.count < self.podsMax, let free = all.first(where: { new in !taken.contains { $0.overlaps(new) } })
        else {
            throw OperationError("could not find an empty slot to allocate a user namespace")
        }
        let mapping: JSONValue = [
            ["hostId": .integer(free.lowerBound), "containerId": 0, "length": .integer(size)]
        ]
        let json: JSONValue = ["uidMappings": mapping, "gidMappings": mapping]
        try Files.replace(self.note(uid), with: json.encoded)
        return free
    }

    private func note(_ uid: String) -> String { "\(self.directory)/\(uid)/userns" }

    private func noted(_ uid: String) -> Range<Int64>? {
        guard let bytes = try? Files.read(self.note(uid)), let json = try? JSONParser.parse(bytes) else { return nil }
        let mapping = json["uidMappings"]?.array?.first
        func number(_ name: String) -> UInt32? { mapping?[name]?.integer.flatMap { UInt32(exactly: $0) } }
        guard let first = number("hostId"), let length = number("length") else { return nil }
        return Int64(first)..<Int64(first) + Int64(length)
    }
}
