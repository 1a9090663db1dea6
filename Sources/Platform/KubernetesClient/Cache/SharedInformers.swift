package import Core
package import KubernetesAPI
package import Logging
internal import Synchronization
package import Wire

/// The informers of one process, with one watch per resource however many components use it.
///
/// Register everything with `require` and `onChange`, then call `run`. State: `Mutex`; handlers run after the lock is
/// released, in the order of their resource's changes.
package final class SharedInformers: Sendable {
    /// A callback for every change to the objects of a scope.
    package typealias Handler = @Sendable (ObjectChange) -> Void

    /// A callback for every change to the objects of a custom resource.
    package typealias CustomHandler = @Sendable (GroupVersionResource, ObjectChange) -> Void

    /// Changes an object from the server before it is cached.
    package typealias Transform = @Sendable (Message) -> Message

    struct State {
        var custom = Custom()
        var world = World()
        var handlers: [InformerScope: [Handler]] = [:]
        var transforms: [InformerScope: Transform] = [:]
        var scopes: Set<InformerScope> = []
        var unsynced: Set<InformerScope> = []
        var syncWaiters: [CheckedContinuation<Void, Never>] = []
    }

    /// The least time for which the cache remembers a deletion: several times the timeout of a request.
    private static let deletionMemory = Duration.seconds(240)
    /// The most objects that are held as the server sent them, before they are trimmed and share their storage.
    private static let pageSize = 5_000

    /// The client for all lists and watches.
    package let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    let seed: UInt64
    let state = Mutex(State())
    let definitionChanges: AsyncStream<Void>
    let definitionsChanged: AsyncStream<Void>.Continuation

    /// Informers that watch nothing yet.
    package init(client: KubernetesClient, clock: any WallClock, seed: UInt64, logger: Logger) {
        self.client = client
        self.clock = clock
        self.seed = seed
        (self.definitionChanges, self.definitionsChanged) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        self.logger = logger
    }

    /// Registers a scope to be watched. Call it before `run`.
    package func require(_ scope: InformerScope, indexes: [ObjectIndex] = []) {
        self.state.withLock { state in
            state.scopes.insert(scope)
            state.unsynced.insert(scope)
            for index in indexes { state.world[scope].add(index) }
        }
    }

    /// Registers a handler for a scope's changes. Call it before `run`.
    package func onChange(_ scope: InformerScope, _ handler: @escaping Handler) {
        self.require(scope)
        self.state.withLock { $0.handlers[scope, default: []].append(handler) }
    }

    /// Sets a transform that trims each cached object; it must keep the name and version. Call it before `run`.
    package func transform(_ scope: InformerScope, by transform: @escaping Transform) {
        self.state.withLock { $0.transforms[scope] = transform }
    }

    private func transform(of scope: InformerScope) -> Transform {
        if let transform = self.state.withLock({ $0.transforms[scope] }) { return transform }
        return { $0 }
    }

    /// Registers a scope and returns a typed informer for it. Call it before `run`.
    package func informer<T: TypedMessage>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = "",
        indexes: [ObjectIndex] = []
    ) throws -> Informer<T> {
        let resource = try KubernetesClient.resource(of: T.self)
        let scope = InformerScope(
            resource,
            namespace: namespace,
            labelSelector: labelSelector,
            fieldSelector: fieldSelector
        )
        self.require(scope, indexes: indexes)
        return Informer(self, scope)
    }

    /// Calls `body` with a snapshot of all caches. It runs outside the lock and does not see later changes.
    package func withWorld<R: Sendable>(_ body: (borrowing World) -> R) -> R {
        body(self.state.withLock { $0.world })
    }

    /// True once every scope has been listed.
    package var hasSynced: Bool { self.state.withLock { $0.unsynced.isEmpty } }

    /// Suspends until every scope has been listed, or the task is cancelled.
    package func waitForSync() async {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isReady = self.state.withLock { state -> Bool in
                    if state.unsynced.isEmpty || Task.isCancelled { return true }
                    state.syncWaiters.append(continuation)
                    return false
                }
                if isReady { continuation.resume() }
            }
        } onCancel: {
            self.releaseWaiters()
        }
    }

    /// Watches until cancelled.
    package func run() async throws {
        let scopes = self.state.withLock { $0.scopes }.sorted { $0.sortKey < $1.sortKey }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (number, scope) in scopes.enumerated() {
                group.addTask { try await self.reflect(scope, seed: self.seed &+ UInt64(number) &* 7919) }
            }
            group.addPart("custom resource informers") { await self.runCustom() }
            try await group.next()
        }
    }

    func reflect(_ scope: InformerScope, seed: UInt64) async throws {
        let feed = ObjectFeed(scope, pageSize: Self.pageSize, client: self.client, digest: self.transform(of: scope))
        var lastForgotten = self.clock.steady()
        try await feed.follow(clock: self.clock, seed: seed, logger: self.logger) { report in
            switch report {
            case .changed(let change):
                self.apply(change, to: scope)
                return true
            case .listed(let list):
                self.replace(scope, with: list)
                self.triedToList(scope)
            case .failed(_, let whileListing):
                if whileListing { self.triedToList(scope) }
            case .watchEnded: break
            }
            guard self.clock.steady() - lastForgotten >= Self.deletionMemory else { return true }
            lastForgotten = self.clock.steady()
            self.apply(to: scope) { store in
                store.forgetOldDeletions()
                return nil
            }
            return true
        }
    }

    private func replace(_ scope: InformerScope, with list: ObjectList<Message>) {
        let (changes, handlers) = self.state.withLock { state in
            (state.world[scope].replace(list.items, resourceVersion: list.resourceVersion), state.handlers[scope] ?? [])
        }
        for change in changes {
            for handler in handlers { handler(change) }
        }
        self.synced(scope)
    }

    /// One attempt is enough: controllers must not wait for a resource that cannot be listed.
    private func triedToList(_ scope: InformerScope) {
        self.state.withLock { _ = $0.world.unlisted.remove(scope.resource) }
    }

    /// Caches an object that this process wrote, without waiting for the watch. Later decisions then see the write, so
    /// nothing is written twice.
    package func observe(written object: Message, in resource: GroupVersionResource) {
        self.apply(to: InformerScope(resource)) { $0.upsert(object) }
    }

    /// Fetches an object from the server and caches it, for cases in which the watch may lag.
    /// - Returns: nil when there is no such object.
    package func refresh(_ key: ObjectKey, in resource: GroupVersionResource) async throws -> Message? {
        let options = ListOptions(fieldSelector: "metadata.name=\(key.name)")
        let found = try await self.client.list(resource, namespace: key.namespace.nonEmpty, options).items.first
        if let found { self.apply(to: InformerScope(resource)) { $0.upsert(found) } }
        return found
    }

    /// Removes an object that this process deleted from the cache, without waiting for the watch.
    package func observe(deleted key: ObjectKey, uid: String, in resource: GroupVersionResource) {
        self.apply(to: InformerScope(resource)) { $0.removeDeleted(key, uid: uid) }
    }

    private func apply(_ change: ObjectFeed<Message>.Change, to scope: InformerScope) {
        self.apply(to: scope) { store in
            switch change {
            case .replace: return nil
            case .upsert(let object): return store.upsert(object)
            case .remove(let object):
                let metadata: MetaV1.ObjectMeta = object[1]
                return store.remove(ObjectKey(metadata), final: object)
            }
        }
    }

    private func apply(to scope: InformerScope, _ body: (inout ObjectStore) -> ObjectChange?) {
        let (change, handlers) = self.state.withLock { state -> (ObjectChange?, [Handler]) in
            guard state.scopes.contains(scope) else { return (nil, []) }
            return (body(&state.world[scope]), state.handlers[scope] ?? [])
        }
        guard let change else { return }
        for handler in handlers { handler(change) }
    }

    private func synced(_ scope: InformerScope) {
        let isLast = self.state.withLock { state in
            state.unsynced.remove(scope) != nil && state.unsynced.isEmpty
        }
        if isLast { self.releaseWaiters() }
    }

    private func releaseWaiters() {
        let waiters = self.state.withLock { state in
            defer { state.syncWaiters = [] }
            return state.syncWaiters
        }
        for waiter in waiters { waiter.resume() }
    }
}
