/// Runs a controller against objects in memory, on a clock that the test moves. Every run takes the same course.
///
/// It models resource versions and conflicts, generations, the status subresource, finalizers and the deletion of
/// dependents. It neither validates nor defaults objects, checks no permissions, and replaces whole lists in an apply.
/// Use ``TestAPIServer`` for those.
///
/// ```swift
/// func check(_ controller: some Controller) async throws {
///     var cluster = InMemoryCluster(running: controller)
///     try await cluster.perform(.create(CoreV1.Pod(metadata: .init(name: "web", namespace: "shop"))))
///     try await cluster.advance(by: .seconds(60))
///     print(try cluster.list(CoreV1.Pod.self), cluster.failures)
/// }
/// ```
public struct InMemoryCluster<Tested: Controller>: Sendable {
    private struct NoServer: APITransport {
        func send(_ request: APIRequest) async throws -> APIResponse {
            throw TestClusterError("a cluster in memory does not serve \(request.path); use a TestAPIServer")
        }
    }

    private static var reconcilesMax: Int { 100 }

    /// The events that the controller has recorded, in order.
    public private(set) var events: [EventNote] = []
    /// The failures after which an operator would have retried, in order.
    public private(set) var failures: [ReconcileError] = []
    /// The warnings that an operator would have logged, in order.
    public private(set) var warnings: [String] = []

    private let controller: Tested
    private var store: MemoryStore
    /// The objects of the watched kinds.
    private var world = World()
    private var queue = WorkQueue<Tested.Key>()

    /// Creates an empty cluster.
    ///
    /// - Parameters:
    ///   - controller: The controller to test. Its I/O is really done, but the client that it gets reaches no server.
    ///   - now: The time at the start, by default the beginning of 2026.
    public init(running controller: Tested, now: Instant = Instant(nanosecondsSinceEpoch: 1_767_225_600_000_000_000)) {
        self.controller = controller
        self.store = MemoryStore(now: now)
        for watch in controller.watches {
            guard let scope = watch.scope() else { continue }
            for index in watch.indexes { self.world[scope].add(index) }
        }
    }

    /// The cluster's time, which only ``advance(by:)`` moves.
    public var now: Instant { self.store.now }

    /// Returns an object, or nil if there is none with that key.
    /// - Throws: `ObjectCodingError` if the stored object does not fit the type.
    public func get<T: KubernetesObject>(_ type: T.Type, _ key: ObjectKey) throws -> T? {
        try self.store.objects[MemoryStore.Place(resource: T.resource, key: key)].map { try T(decoding: $0.encoded()) }
    }

    /// Returns all objects of a kind, in the order of their keys.
    /// - Throws: `ObjectCodingError` if a stored object does not fit the type.
    public func list<T: KubernetesObject>(_ type: T.Type) throws -> [T] {
        try self.store.objects.keys.filter { $0.resource == T.resource }.map(\.key).sorted().compactMap {
            try self.get(type, $0)
        }
    }

    /// Makes writes as a user or another controller would, and then lets the controller work until it comes to rest.
    ///
    /// - Throws: `StatusError` if one of these writes fails, `ReconcileError` if the controller reads a kind that it
    ///   does not watch, and ``TestClusterError`` if it reconciles one key 100 times without coming to rest. The
    ///   controller's other failures go to ``failures``.
    public mutating func perform(_ writes: Write...) async throws {
        for write in writes { try self.execute(write, as: "") }
        try await self.settle()
    }

    /// Moves the time in one jump, and lets the controller work on the requeues and retries that are then due.
    ///
    /// - Throws: The errors that ``perform(_:)`` throws for the controller.
    public mutating func advance(by duration: Duration) async throws {
        self.store.now = self.now + duration
        try await self.settle()
    }

    private mutating func settle() async throws {
        var counts: [Tested.Key: Int] = [:]
        let check = ReadCheck(watched: self.controller.watches.compactMap { $0.scope() })
        self.world = self.world.checked(by: check)
        try self.deliverChanges()
        while case .key(let key) = self.queue.next(now: self.now) {
            defer { self.queue.finish(key, now: self.now) }
            counts[key, default: 0] += 1
            guard counts[key, default: 0] <= Self.reconcilesMax else {
                throw TestClusterError("\(Tested.name) does not come to rest: each reconcile of \(key) causes another")
            }
            let decision = await self.decide(key, checkedBy: check)
            if let failure = ReconcileError(check) { throw failure }
            if let failure = self.carryOut(decision) {
                self.failures.append(failure)
                self.queue.addRateLimited(key, now: self.now)
            } else {
                self.queue.forget(key)
            }
            if let moment = decision.requeueAt { self.queue.add(key, at: moment) }
            try self.deliverChanges()
        }
        if let failure = ReconcileError(check) { throw failure }
    }

    private mutating func deliverChanges() throws {
        while !self.store.changes.isEmpty {
            let (place, object) = self.store.changes.removeFirst()
            let watches = self.controller.watches.filter { $0.resource == place.resource }
            guard let type = watches.first?.objectType else { continue }
            let scope = InformerScope(type)
            let message = try object.map { try type.init(decoding: $0.encoded()).encoded() }
            let change =
                if let message { self.world[scope].upsert(message) } else { self.world[scope].remove(place.key) }
            guard let change else { continue }
            for watch in watches {
                for key in watch.keys(place.resource, change, self.world) { self.queue.add(key, now: self.now) }
            }
        }
    }

    private mutating func decide(_ key: Tested.Key, checkedBy check: ReadCheck) async -> Reconciliation {
        var decision = self.controller.withTurn { self.controller.reconcile(key, self.world, now: self.now) }
        while check.unwatchedKind == nil {
            self.events += decision.events
            if let warning = decision.warning { self.warnings.append(warning) }
            guard case .effect(let effect) = decision.inquiry else { return decision }
            let client = KubernetesClient(transport: NoServer())
            let work = GuardedWork(Tested.name, key: "\(key)")
            decision = await decision.resumed(after: effect, client: client, clock: SystemWallClock(), as: work)
        }
        return decision
    }

    /// Returns the reason for a retry, if there is one.
    private mutating func carryOut(_ decision: Reconciliation) -> ReconcileError? {
        let failure = self.attempt(decision.writes) ?? decision.failure
        let last = decision.conclusion?(failure).flatMap { self.attempt([$0]) }
        return failure ?? last
    }

    private mutating func attempt(_ writes: [Write]) -> ReconcileError? {
        do {
            for write in writes { try self.execute(write, as: Tested.name) }
            return nil
        } catch {
            return ReconcileError(.writeFailed, cause: error)
        }
    }

    private mutating func execute(_ write: Write, as manager: String) throws {
        do {
            try write.check(in: self.world)
            let name = try self.store.perform(write, as: manager)
            if let event = write.onSuccess { self.events.append(event.completed(name: name)) }
        } catch let error as StatusError where write.tolerates(error) {
            return
        } catch {
            if let event = write.onFailure { self.events.append(event.completed(error: error)) }
            throw error
        }
    }
}
