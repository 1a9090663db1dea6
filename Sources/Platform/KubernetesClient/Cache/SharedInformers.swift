internal import Synchronization

/// The caches of one process, with one watch for each type however many readers it has.
///
/// Ask for each ``informer(_:namespace:labelSelector:fieldSelector:indexes:)`` first, then call ``run()`` in a task of
/// its own, and ``waitForSync()`` before the first read. Any thread may use the informers. Their handlers run outside
/// of any lock, in the order of their type's changes.
///
/// ```swift
/// let informers = SharedInformers(client: client)
/// let nodes = try informers.informer(CoreV1.Node.self)
/// async let _ = informers.run()
/// await informers.waitForSync()
/// print(nodes.list().map(\.metadata.name))
/// ```
public final class SharedInformers: Sendable {
    /// A callback for every change to the objects of a scope.
    package typealias Handler = @Sendable (ObjectChange) -> Void

    /// A callback for every change to the objects of a custom resource.
    package typealias CustomHandler = @Sendable (GroupVersionResource, ObjectChange) -> Void

    /// Changes an object from the server before it is cached.
    package typealias Transform = @Sendable (Message) -> Message

    struct State {
        var custom = Custom()
        var world = World()
        var isRunning = false
        var availability: [InformerScope: Availability] = [:]
        var handlers: [InformerScope: [Handler]] = [:]
        var transforms: [InformerScope: Transform] = [:]
        var scopes: Set<InformerScope> = []
        var unsynced: Set<InformerScope> = []
        /// The scopes whose first list has neither succeeded nor failed.
        var untried: Set<InformerScope> = []
        var syncWaiters: [CheckedContinuation<Void, Never>] = []
    }

    /// The least time for which the cache remembers a deletion: well beyond the 60 s that a server gives a request.
    private static let deletionMemory = Duration.seconds(110)

    /// The client for all lists and watches.
    package let client: KubernetesClient
    let clock: any WallClock
    let logger: Logger
    let seed: UInt64
    let state = Mutex(State())
    let definitionChanges: AsyncStream<Void>
    let definitionsChanged: AsyncStream<Void>.Continuation

    /// Creates informers that watch nothing yet.
    /// - Parameters:
    ///   - client: The client for all lists and watches.
    ///   - clock: The clock for the pauses after failures.
    ///   - seed: The seed by which those pauses vary, so that many clients do not come back at the same moment.
    ///   - logger: The logger for failures; nil for that of the client.
    public init(
        client: KubernetesClient,
        clock: any WallClock = SystemWallClock(),
        seed: UInt64 = .random(in: 0 ... .max),
        logger: Logger? = nil
    ) {
        self.client = client
        self.clock = clock
        self.seed = seed
        (self.definitionChanges, self.definitionsChanged) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        self.logger = logger ?? client.logger
    }

    /// Registers a scope to be watched. Call it before `run`.
    package func require(_ scope: InformerScope, indexes: [ObjectIndex] = []) {
        self.state.withLock { state in
            if state.scopes.insert(scope).inserted {
                state.unsynced.insert(scope)
                state.untried.insert(scope)
            }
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

    /// Returns the informer for a built-in or custom type. Informers with equal arguments share one cache.
    ///
    /// While the CustomResourceDefinition of a custom type is not installed, the informer is empty and counts as
    /// synced. It looks for the definition at least every 30 seconds.
    /// - Parameters:
    ///   - type: The type of the objects.
    ///   - namespace: The namespace to watch; nil for all namespaces.
    ///   - labelSelector: A selector such as `app=web`; empty for all objects.
    ///   - fieldSelector: A selector such as `spec.nodeName=a`; empty for all objects.
    ///   - indexes: The indexes to keep.
    /// - Throws: ``ClientError`` if the informers already run without this one.
    public func informer<T: KubernetesObject>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = "",
        indexes: [ObjectIndex] = []
    ) throws -> Informer<T> {
        let scope = InformerScope(
            type,
            namespace: namespace,
            labelSelector: labelSelector,
            fieldSelector: fieldSelector
        )
        guard self.state.withLock({ !$0.isRunning || $0.scopes.contains(scope) }) else {
            throw ClientError(.invalidConfiguration, "ask for the informer of \(T.self) before you call run()")
        }
        self.require(scope, indexes: indexes)
        return Informer(self, scope)
    }

    /// A snapshot of all caches. Taking one copies no objects.
    package var world: World { self.state.withLock { $0.world } }

    /// Calls `body` with a snapshot of all caches. It runs outside the lock and does not see later changes.
    package func withWorld<R: Sendable>(_ body: (borrowing World) -> R) -> R {
        body(self.world)
    }

    /// True once every informer has listed its objects.
    public var hasSynced: Bool { self.state.withLock { $0.unsynced.isEmpty } }

    /// Suspends until every informer has listed its objects, or the task is cancelled.
    public func waitForSync() async { await self.wait(for: { $0.unsynced }) }

    /// Suspends until some informers have listed their objects, or the task is cancelled.
    /// - Parameter optional: further ones, for which a failed attempt is enough. `World.unlisted` then names them.
    package func waitForSync(of required: Set<InformerScope>, trying optional: Set<InformerScope>) async {
        await self.wait(for: { required.intersection($0.unsynced).union(optional.intersection($0.untried)) })
    }

    private func wait(for missing: @escaping @Sendable (State) -> Set<InformerScope>) async {
        let isOver = { (state: State) in missing(state).isEmpty }
        Loop.addBlocker(to: "list") {
            let names = Set(self.state.withLock { missing($0) }.map { "\($0.resource.groupResource)" })
            return "it waits for the first list of \(names.sorted().joined(separator: ", "))"
        }
        defer { Loop.removeBlocker(to: "list") }
        // Each first list releases all waiters, and so does the cancellation of one.
        while !self.state.withLock({ isOver($0) }), !Task.isCancelled { await self.waitForRelease(unless: isOver) }
    }

    private func waitForRelease(unless isOver: (State) -> Bool) async {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isReady = self.state.withLock { state -> Bool in
                    if isOver(state) || Task.isCancelled { return true }
                    state.syncWaiters.append(continuation)
                    return false
                }
                if isReady { continuation.resume() }
            }
        } onCancel: {
            self.releaseWaiters()
        }
    }

    /// Lists and watches until the task is cancelled. Failures are logged, and retried with backoff.
    /// - Throws: Only `CancellationError`.
    public func run() async throws {
        self.state.withLock { $0.isRunning = true }
        defer { self.state.withLock { $0.isRunning = false } }
        let scopes = self.state.withLock { $0.scopes }.sorted { $0.sortKey < $1.sortKey }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (number, scope) in scopes.enumerated() {
                group.addTask { try await self.reflect(scope, seed: self.seed &+ UInt64(number) &* 7919) }
            }
            group.addPart("custom resource informers") { await self.runCustom() }
            try await group.next()
        }
    }

    func feed(of scope: InformerScope, version: String) -> ObjectFeed<CachedObject> {
        if scope.customType == nil, self.world.isAggregated(scope.resource) {
            // An aggregated server's objects come whole and as JSON, and only their metadata is kept.
            return ObjectFeed(scope, pageSize: ObjectFeed<CachedObject>.smallPageSize, client: self.client.inJSON) {
                object in
                MetaV1.PartialObjectMetadata { $0.metadata = ObjectMetadata.of(object) }.underlying
            } digest: {
                CachedObject($0)
            }
        }
        let transform = self.transform(of: scope)
        var requested = scope
        requested.resource = GroupVersionResource(
            group: scope.resource.group,
            version: version,
            resource: scope.resource.resource
        )
        // Custom types come as JSON, of which a whole page is parsed at once.
        let pageSize = scope.customType == nil ? 5_000 : ObjectFeed<CachedObject>.smallPageSize
        return ObjectFeed(requested, pageSize: pageSize, client: self.client, transform: transform) {
            CachedObject($0, as: scope.customType)
        }
    }

    func reflect(_ scope: InformerScope, seed: UInt64) async throws {
        try await Loop.run(scope.loopName) { try await self.follow(scope, seed: seed) }
    }

    private func follow(_ scope: InformerScope, seed: UInt64) async throws {
        let isTyped = scope.customType != nil
        let feed = isTyped ? self.feedOfServedVersion(scope) : self.feed(of: scope, version: scope.resource.version)
        let cursor = ObjectFeed.Cursor(
            feed,
            clock: self.clock,
            seed: seed,
            allowsUnserved: isTyped,
            logger: self.logger
        )
        if isTyped { cursor.wakeup = self.signalOfDefinition(scope) }
        var lastForgotten = self.clock.steady()
        while true {
            switch try await cursor.next() {
            case .changed(let change):
                self.apply(change, to: scope)
                continue
            case .listed(var list):
                // All that is cached is then void, even what seems to be newer than the list.
                if cursor.wasRewound { list.resourceVersion = "\(UInt64.max)" }
                self.replace(scope, with: list)
                self.noteAttempt(scope, hasFailed: false)
                self.triedToList(scope)
            case .failed(let error, let whileListing):
                if whileListing || error is StatusError { self.noteAttempt(scope, hasFailed: true) }
                guard whileListing else { break }
                if isTyped, (error as? StatusError)?.isNotFound == true { self.replace(scope, with: nil) }
                self.triedToList(scope)
            case .watchEnded: self.noteAttempt(scope, hasFailed: false)
            }
            guard self.clock.steady() - lastForgotten >= Self.deletionMemory else { continue }
            lastForgotten = self.clock.steady()
            self.apply(to: scope) { store in
                store.forgetOldDeletions()
                return nil
            }
        }
    }

    /// - Parameter list: nil if the server does not serve the resource.
    private func replace(_ scope: InformerScope, with list: ObjectList<CachedObject>?) {
        let (changes, handlers, isNews) = self.state.withLock { state in
            let served = list == nil ? nil : state.availability[scope]?.listed ?? scope.resource
            let former = state.world[scope].servedResource
            // An object looks different in another API version, although it has the same resource version.
            var changes = former == nil || former == served ? [] : state.world[scope].replace([])
            if let list {
                changes += state.world[scope].replace(list.items, listedAt: ResourceVersion(list.resourceVersion))
            }
            state.world[scope].servedResource = served
            return (changes, state.handlers[scope] ?? [], former != served || state.unsynced.contains(scope))
        }
        for change in changes { self.announce(change, to: handlers) }
        if isNews, list == nil { self.logAbsence(of: scope) }
        self.synced(scope)
    }

    private func announce(_ change: ObjectChange, to handlers: [Handler]) {
        if let error = change.after?.error, error.reason != change.before?.error?.reason { self.logger.skipped(error) }
        for handler in handlers { handler(change) }
    }

    /// Records the outcome of a list or a watch of a custom resource.
    private func noteAttempt(_ scope: InformerScope, hasFailed: Bool) {
        self.state.withLock { state in
            guard state.custom.scopes[scope] != nil else { return }
            if hasFailed {
                state.world.failing.insert(scope.resource)
            } else {
                state.world.failing.remove(scope.resource)
            }
        }
    }

    /// For optional and custom resources one attempt is enough: no controller must wait for one that cannot be listed.
    private func triedToList(_ scope: InformerScope) {
        if self.state.withLock({ $0.availability[scope]?.versions.isEmpty == false }) { self.synced(scope) }
        let isFirst = self.state.withLock { state in
            if scope.customType == nil, state.unsynced.contains(scope) {
                state.world.unlisted.insert(scope.resource)
            } else if scope.customType == nil {
                state.world.unlisted.remove(scope.resource)
            }
            return state.untried.remove(scope) != nil
        }
        if isFirst { self.releaseWaiters() }
    }

    /// Caches an object that this process wrote, without waiting for the watch. Later decisions then see the write, so
    /// nothing is written twice.
    package func observe(written object: Message, in resource: GroupVersionResource) {
        let isCustom = object.schema == Unstructured.Object.schema
        for scope in self.scopes(of: resource, typed: isCustom)
        where scope.surelyContains(ObjectMetadata.of(object)) {
            self.apply(.upsert(CachedObject(self.transform(of: scope)(object), as: scope.customType)), to: scope)
        }
    }

    /// The scopes that `World` reads for a resource: those with a custom type, or the others.
    private func scopes(of resource: GroupVersionResource, typed: Bool) -> [InformerScope] {
        self.state.withLock { state in
            if typed {
                return state.availability.filter { $0.key.resource == resource || $0.value.listed == resource }.map(
                    \.key
                )
            }
            if state.scopes.contains(InformerScope(resource)) { return [InformerScope(resource)] }
            return state.scopes.filter { $0.customType == nil && $0.resource == resource }
        }
    }

    /// Fetches an object from the server and caches it, for cases in which the watch may lag.
    /// - Returns: nil when there is no such object.
    package func refresh(_ key: ObjectKey, in resource: GroupVersionResource) async throws -> Message? {
        let options = ListOptions(fieldSelector: "metadata.name=\(key.name)")
        let client = self.scopes(of: resource, typed: true).isEmpty ? self.client : self.client.inJSON
        let found = try await client.list(resource, namespace: key.namespace.nonEmpty, options).items.first
        if let found { self.observe(written: found, in: resource) }
        return found
    }

    /// Removes an object that this process deleted from the cache, without waiting for the watch.
    package func observe(deleted key: ObjectKey, uid: String, in resource: GroupVersionResource) {
        for scope in self.scopes(of: resource, typed: false) + self.scopes(of: resource, typed: true) {
            self.apply(to: scope) { $0.removeDeleted(key, uid: uid) }
        }
    }

    private func apply(_ change: ObjectFeed<CachedObject>.Change, to scope: InformerScope) {
        self.apply(to: scope) { store in
            switch change {
            case .replace: return nil
            case .upsert(let object): return store.upsert(object, listedAt: nil)
            case .remove(let object):
                return store.remove(ObjectKey(ObjectMetadata.of(object.message)), endingAs: object)
            }
        }
    }

    private func apply(to scope: InformerScope, _ body: (inout ObjectStore) -> ObjectChange?) {
        let (change, handlers) = self.state.withLock { state -> (ObjectChange?, [Handler]) in
            guard state.scopes.contains(scope) else { return (nil, []) }
            return (body(&state.world[scope]), state.handlers[scope] ?? [])
        }
        if let change { self.announce(change, to: handlers) }
    }

    private func synced(_ scope: InformerScope) {
        if self.state.withLock({ $0.unsynced.remove(scope) != nil }) { self.releaseWaiters() }
    }

    private func releaseWaiters() {
        let waiters = self.state.withLock { state in
            defer { state.syncWaiters = [] }
            return state.syncWaiters
        }
        for waiter in waiters { waiter.resume() }
    }
}
