internal import Core
internal import KubernetesAPI
internal import Store
internal import Synchronization

/// The Node authorizer's index of the objects that each node's pods reference, and that the node may therefore read.
final class NodePods: Sendable {
    /// The references of one pod, which its node may read.
    struct Pod: Hashable, Sendable {
        var namespace: String
        var name: String
        var node: String
        var account: String
        var secrets: Set<String>
        var configMaps: Set<String>
        var claims: Set<String>
        var resourceClaims: [String]
        /// The store revision at which the pod was read.
        var revision: Int64

        /// Nil for pods that no node runs yet.
        init?(_ pod: CoreV1.Pod) {
            guard !pod.spec.nodeName.isEmpty else { return nil }
            let references = PodReferences(pod.spec)
            self.namespace = pod.metadata.namespace
            self.name = pod.metadata.name
            self.node = pod.spec.nodeName
            self.account = pod.spec.serviceAccountName
            self.secrets = references.secrets
            self.configMaps = references.configMaps
            self.claims = Set(pod.spec.volumes.compactMap(pod.claimName(of:)))
            self.resourceClaims = ResourceClaims.names(of: pod)
            self.revision = Int64(pod.metadata.resourceVersion) ?? 0
        }
    }

    private struct Index {
        var pods: [[UInt8]: Pod] = [:]
        var keys: [String: Set<[UInt8]>] = [:]

        mutating func set(_ key: [UInt8], _ pod: Pod?) {
            if let old = self.pods.removeValue(forKey: key) { self.keys.remove(key, from: old.node) }
            guard let pod else { return }
            self.pods[key] = pod
            self.keys[pod.node, default: []].insert(key)
        }
    }

    private let byNode: FieldIndex
    private let follower: CacheFollower
    private let index = Mutex(Index())

    /// Nil when pods are not served.
    init?(_ stored: StoredObjects, _ watchCaches: WatchCaches) {
        guard let objects = stored.of(CoreV1.Pod.self), let index = objects.index else { return nil }
        self.byNode = index
        self.follower = CacheFollower(objects, watchCaches)
    }

    /// Follows the store until the task is cancelled.
    func run() async {
        await self.follower.run(keeping: self.pod) { pods in
            self.index.withLock { index in
                index = Index()
                for (key, pod) in pods { index.set(key, pod) }
            }
        } change: { key, pod in
            self.index.withLock { $0.set(key, pod) }
        }
    }

    /// Nil for a pod without a node, which is not even decoded.
    private func pod(_ value: StoredValue) throws -> Pod? {
        try self.byNode.text(of: value).isEmpty ? nil : Pod(CoreV1.Pod(underlying: self.byNode.codec.decode(value)))
    }

    /// True if a pod on the node satisfies the predicate. A node may request a pod's objects before the pod reaches
    /// this index, so the store is authoritative.
    func has(_ node: String, namespace: String, _ isSuch: (Pod) -> Bool) async throws -> Bool {
        let known = self.index.withLock { index in
            (index.keys[node] ?? []).compactMap { key in index.pods[key].map { (key: key, pod: $0) } }
        }
        if known.contains(where: { $0.pod.namespace == namespace && isSuch($0.pod) }) { return true }
        let revisions = Dictionary(known.map { ($0.key, $0.pod.revision) }) { $1 }
        // Only changes are examined, because this runs for each pod that starts.
        for value in try await self.byNode.find(node).values where revisions[value.key] != value.modRevision {
            if let pod = try self.pod(value), pod.namespace == namespace, isSuch(pod) { return true }
        }
        return false
    }

    /// The claims that the node's pods use, as namespace and name.
    func claims(of node: String) -> [(namespace: String, name: String)] {
        self.index.withLock { index in
            (index.keys[node] ?? []).compactMap { index.pods[$0] }.flatMap { pod in
                pod.claims.sorted().map { (pod.namespace, $0) }
            }
        }
    }
}
