internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Synchronization

/// Watches the ConfigMaps and Secrets that this node's pods refer to. Each is watched by name, because a kubelet may
/// not read any others. What the watches have seen stands in for an API server that is away.
///
/// State: `Mutex`; watches run as children of `run`.
final class ReferenceWatcher: Sendable {
    /// The identity of a ConfigMap or Secret.
    struct Reference: Hashable, Sendable {
        var isSecret: Bool
        var namespace: String
        var name: String

        var selector: String { FieldSelector.query("metadata.name", self.name) }
    }

    private struct State {
        /// The objects that each pod refers to, by pod UID.
        var wanted: [String: Set<Reference>] = [:]
        var watched: Set<Reference> = []
        var caches: [Reference: SharedInformers] = [:]
    }

    /// The time to wait for the API server before the watch's copy is used.
    private static let timeout = Duration.seconds(2)

    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex(State())
    private let wakeup = WakeupSignal()

    init(client: KubernetesClient, clock: any WallClock, logger: Logger) {
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Sets the objects that a pod refers to.
    func require(_ names: ReferencedObjects.Names, for metadata: MetaV1.ObjectMeta) {
        let namespace = metadata.namespace
        let configMaps = names.configMaps.map { Reference(isSecret: false, namespace: namespace, name: $0) }
        let secrets = names.secrets.map { Reference(isSecret: true, namespace: namespace, name: $0) }
        let references = Set(configMaps + secrets)
        let isNew = self.state.withLock { state in
            state.wanted.updateValue(references, forKey: metadata.uid) != references && !references.isEmpty
        }
        if isNew { self.wakeup.signal() }
    }

    /// Drops the references of a pod that is gone.
    func release(uid: String) {
        self.state.withLock { $0.wanted[uid] = nil }
    }

    /// Returns an object; nil if it does not exist. The API server is asked first, because a watch may lag.
    /// - Parameter ask: gets the object from the API server.
    func object<T: KubernetesObject>(_ reference: Reference, ask: @escaping @Sendable () async throws -> T?)
        async throws -> T?
    {
        guard let informers = self.state.withLock({ $0.caches[reference] }), informers.hasSynced else {
            return try await ask()
        }
        let cache = try informers.informer(T.self, namespace: reference.namespace, fieldSelector: reference.selector)
        let key = ObjectKey(namespace: reference.namespace, name: reference.name)
        // An error is not logged here, because the watch logs that the API server is away.
        let answer: T?? = try? await self.clock.withTimeout(Self.timeout, ask)
        return answer ?? cache.get(key)
    }

    /// Watches until cancelled. Calls `didChange` with the UIDs of the pods that refer to a changed object.
    func run(_ didChange: @escaping @Sendable (Set<String>) -> Void) async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                for reference in self.takeUnwatched() {
                    group.addTask { await self.watch(reference, didChange) }
                }
                await self.wakeup.wait()
            }
        }
    }

    private func takeUnwatched() -> [Reference] {
        self.state.withLock { state in
            let wanted = state.wanted.values.reduce(into: Set<Reference>()) { $0.formUnion($1) }
            let unwatched = wanted.subtracting(state.watched)
            state.watched.formUnion(unwatched)
            return Array(unwatched)
        }
    }

    private func users(of reference: Reference) -> Set<String> {
        self.state.withLock { state in Set(state.wanted.filter { $0.value.contains(reference) }.keys) }
    }

    /// Watches one object until no pod refers to it any more.
    private func watch(_ reference: Reference, _ didChange: @escaping @Sendable (Set<String>) -> Void) async {
        let informers = SharedInformers(
            client: self.client,
            clock: self.clock,
            seed: UInt64(truncatingIfNeeded: reference.hashValue),
            logger: self.logger
        )
        let resource = GroupVersionResource(
            group: "",
            version: "v1",
            resource: reference.isSecret ? "secrets" : "configmaps"
        )
        let scope = InformerScope(
            resource,
            namespace: reference.namespace,
            fieldSelector: reference.selector
        )
        informers.onChange(scope) { _ in
            // The initial list also counts as a change, because the object may have appeared after the pod read it.
            didChange(self.users(of: reference))
        }
        self.state.withLock { $0.caches[reference] = informers }
        await race {
            // A name that cannot be watched is its pod's trouble, and no fault of the node.
            await LoopTable.$current.withValue(nil) { _ = try? await informers.run() }
        } against: {
            while !Task.isCancelled, !self.users(of: reference).isEmpty {
                try? await self.clock.sleep(for: .seconds(60))
            }
        }
        self.state.withLock { state in
            state.watched.remove(reference)
            state.caches[reference] = nil
        }
        // A new pod may have asked for the object while the watch was ending.
        self.wakeup.signal()
    }
}
