internal import Logs
internal import Synchronization

/// Runs one controller: queues its work, carries out its writes, records its events, and tries again what failed.
///
/// State: `Mutex`. Work on one key is never done twice at a time.
final class ControllerRunner<C: Controller>: Sendable {
    /// The maximum number of keys that are reconciled concurrently.
    static var workersMax: Int { 8 }
    /// The maximum sleep, which bounds how late a clock change or a machine suspend is noticed.
    private static var sleepMax: Duration { .seconds(60) }

    private let controller: C
    /// The scopes whose objects an `ObjectKey` stands for.
    private let scopes: [InformerScope]
    /// The scopes that the controller may read; nil if its reads are not checked.
    private let readable: [InformerScope]?
    /// The scopes that must be listed before the controller starts, and those that must only have been tried.
    private let awaited: (required: Set<InformerScope>, optional: Set<InformerScope>)
    private let informers: SharedInformers
    private let executor: WriteExecutor
    private let recorder: EventRecorder
    private let clock: any WallClock
    private let logger: Logger
    /// True if the controller's account and role may not exist yet, as when a control plane starts.
    private let awaitsAccount: Bool
    private let loop: ReconcileLoop
    private let queue = Mutex(WorkQueue<C.Key>())
    private let throttle = Mutex(Throttle<C.Key>())
    private let outage = Mutex(WriteOutage<C.Key>())

    /// Registers with the informers, which must not run yet.
    init(
        _ controller: C,
        namespace: String? = nil,
        awaitsAccount: Bool = false,
        checksReads: Bool = false,
        client: KubernetesClient,
        informers: SharedInformers,
        recorder: EventRecorder,
        clock: any WallClock,
        logger: Logger
    ) {
        self.controller = controller
        self.informers = informers
        self.executor = WriteExecutor(client: client, informers: informers, fieldManager: C.name)
        self.recorder = recorder
        self.clock = clock
        self.logger = logger
        self.awaitsAccount = awaitsAccount
        self.loop = ReconcileLoop(clock: clock)
        let watches = controller.watches
        self.readable = checksReads ? watches.compactMap { $0.scope() } : nil
        let reconciled = watches.filter { $0.role == .reconciled }
        self.scopes = (reconciled.isEmpty ? Array(watches.prefix(1)) : reconciled).compactMap {
            $0.scope(in: namespace)
        }
        // The CRDs say which custom resources there are.
        let definitions = InformerScope(APIExtensionsV1.CustomResourceDefinition.resource)
        self.awaited = (
            Set(watches.filter(\.isRequired).map { $0.scope(in: namespace) ?? definitions }),
            Set(watches.compactMap { $0.scope(in: namespace) })
        )
        for watch in watches {
            let handler: SharedInformers.CustomHandler = { [unowned self] resource, change in
                guard let work = change.latest.map({ GuardedWork(C.name, on: $0) }) else { return }
                guard change.new == nil || !work.isSkipped else { return }
                let check = self.readable.map(ReadCheck.init)
                let world = self.informers.world.checked(by: check)
                let keys = work.run { watch.keys(resource, change, world) }
                if let failure = ReconcileError(check) {
                    self.logger.failed(to: "find the keys of a change", cause: failure, logAfter: .zero)
                }
                self.enqueue(keys)
            }
            guard let scope = watch.scope(in: namespace) else {
                informers.onCustomChange(indexes: watch.indexes, handler)
                continue
            }
            informers.require(scope, indexes: watch.indexes)
            informers.onChange(scope) { handler(scope.resource, $0) }
            if !watch.versions.isEmpty { informers.serve(scope, inAnyOf: watch.versions) }
        }
    }

    /// The metrics of the controller's work queue.
    var statistics: WorkQueueStatistics {
        let now = self.clock.now()
        return self.queue.withLock { $0.statistics(now: now) }
    }

    /// Waits for the controller's own informers. Another's may never list its objects.
    func waitForSync() async {
        await self.informers.waitForSync(of: self.awaited.required, trying: self.awaited.optional)
    }

    /// Works until cancelled.
    func run() async { await Loop.run(C.name) { await self.dispatch() } }

    private func dispatch() async {
        await self.waitForSync()
        await withDiscardingTaskGroup { group in
            await self.loop.run {
                Loop.setBlocker(to: "write", self.outage.withLock { $0.cause })
                guard self.queue.withLock({ $0.processingCount }) < Self.workersMax else { return .onChange }
                let now = self.clock.now()
                switch self.queue.withLock({ $0.next(now: now) }) {
                case .key(let key):
                    if self.postpone(key, now: now) { return .atOnce }
                    group.addTask {
                        await Loop.run("\(C.name), at work on \(key)", timeout: LoopTable.longTimeout, isLasting: false)
                        {
                            await self.work(on: key)
                        }
                    }
                    return .atOnce
                case .wait(let until):
                    return .within(min(until - now, Self.sleepMax))
                case .idle:
                    return .onChange
                }
            }
            group.cancelAll()
        }
    }

    private func enqueue(_ keys: [C.Key]) {
        guard !keys.isEmpty else { return }
        let now = self.clock.now()
        self.queue.withLock { queue in
            for key in keys { queue.add(key, now: now) }
        }
        self.loop.noteChange()
    }

    /// Puts a key back if it is throttled.
    private func postpone(_ key: C.Key, now: Instant) -> Bool {
        guard let wait = self.throttle.withLock({ $0.wait(of: key, now: self.clock.steady()) }) else { return false }
        self.queue.withLock { queue in
            queue.add(key, at: now + wait)
            queue.finish(key, now: now)
        }
        return true
    }

    private func work(on key: C.Key) async {
        let now = self.clock.now()
        let decision = await self.decide(key, now: now)
        self.report(decision, on: key)
        do {
            try await self.execute(decision)
            self.outage.withLock { $0.succeeded(key) }
            if decision.warning == nil { self.logger.succeeded(to: "reconcile", "\(key)") }
            self.finish(key, decidedAt: now, requeueAt: decision.requeueAt, failed: false)
        } catch {
            self.logger.failed(to: "reconcile", "\(key)", cause: error, logAfter: self.logDelay(for: error, decision))
            self.outage.withLock { $0.failed(to: "reconcile", key, error: error) }
            self.finish(key, decidedAt: now, requeueAt: decision.requeueAt, failed: true)
        }
    }

    /// The time for which a key may fail without a line in the log. Stale caches and waiting are part of normal work.
    private func logDelay(for error: any Error, _ decision: Reconciliation) -> Duration {
        if error is WriteExecutor.NotYet { return .seconds(300) }
        if (error as? ReconcileError)?.code == .unwatchedKind { return .zero }
        guard let status = error as? StatusError else { return .seconds(5) }
        let creates = decision.writes.contains {
            switch $0.action {
            case .create, .apply: true
            default: false
            }
        }
        // The namespace or the CRD of a new object is missing.
        if status.isNotFound, creates { return .seconds(5) }
        let isRace = status.isConflict || status.isAlreadyExists || status.isNotFound || status.isNamespaceTerminating
        guard !isRace else { return .seconds(300) }
        return !self.awaitsAccount && [400, 403, 422].contains(status.code) ? .zero : .seconds(5)
    }

    /// Reconciles a key on a snapshot of the informers' caches, outside their lock.
    func decide(_ key: C.Key, now: Instant) async -> Reconciliation {
        let controller = self.controller
        let check = self.readable.map(ReadCheck.init)
        var work = GuardedWork(C.name, key: "")
        var decision = controller.withTurn {
            self.informers.withWorld { world in
                work = self.guardedWork(on: key, in: world)
                guard !work.isSkipped else {
                    var skip = Reconciliation()
                    skip.requeue(at: now + Quarantine.retryInterval)
                    return skip
                }
                if let rejection = self.rejection(of: key, in: world) { return rejection }
                return work.run {
                    work.passFailPoint()
                    return controller.reconcile(key, world.checked(by: check), now: now)
                }
            }
        }
        while let inquiry = decision.inquiry, check?.unwatchedKind == nil {
            self.report(decision, on: key)
            switch inquiry {
            case .api(let requests, let decide):
                let answers = await self.answers(to: requests)
                decision = work.run { decide(answers) }
            case .effect(let effect):
                let client = self.executor.client
                decision = await decision.resumed(after: effect, client: client, clock: self.clock, as: work)
            }
        }
        if let failure = ReconcileError(check) {
            decision = Reconciliation()
            decision.failure = failure
        }
        return decision
    }

    /// Skips an object that does not decode, which the controller would take for deleted.
    private func rejection(of key: C.Key, in world: borrowing World) -> Reconciliation? {
        guard let key = key as? ObjectKey else { return nil }
        for scope in self.scopes {
            guard let error = world.decodingError(of: key, in: scope), let message = world[scope][key] else { continue }
            var rejection = Reconciliation()
            let object = CoreV1.ObjectReference(to: message)
            rejection.events = [
                EventNote(object: object, type: .warning, reason: "DecodingFailed", message: error.reason)
            ]
            return rejection
        }
        return nil
    }

    private func guardedWork(on key: C.Key, in world: borrowing World) -> GuardedWork {
        let subject: (scope: InformerScope, key: ObjectKey)? =
            if let key = key as? ObjectKey { self.scopes.first.map { ($0, key) } } else {
                (key as? any ResourceKey)?.subject.map { (InformerScope($0.resource), $0.key) }
            }
        guard let subject, let object = world[subject.scope][subject.key] else {
            return GuardedWork(C.name, key: "\(key)")
        }
        return GuardedWork(C.name, on: object)
    }

    private func answers(to requests: [APIRequest]) async -> [Inquiry.Answer] {
        var answers: [Inquiry.Answer] = []
        for request in requests {
            do {
                answers.append(.success(try await self.executor.client.json(request)))
            } catch {
                answers.append(.failure(error))
            }
        }
        return answers
    }

    private func report(_ decision: Reconciliation, on key: C.Key) {
        for event in decision.events { self.record(event) }
        guard let warning = decision.warning else { return }
        self.logger.failed(to: "reconcile", "\(key)", cause: warning, logAfter: .zero)
    }

    private func execute(_ decision: Reconciliation) async throws {
        do {
            for write in decision.writes { try await self.execute(write) }
            if let failure = decision.failure { throw failure }
        } catch {
            // Try to report the failure in the status, but throw the original error even if that write fails.
            let failure = error as? ReconcileError ?? ReconcileError(.writeFailed, cause: error)
            if !Task.isCancelled, let write = decision.conclusion?(failure) { try? await self.execute(write) }
            throw error
        }
        if let write = decision.conclusion?(nil) { try await self.execute(write) }
    }

    private func execute(_ write: Write) async throws {
        do {
            let name = try await self.executor.perform(write)
            self.outage.withLock { $0.wrote() }
            if let event = write.onSuccess { self.record(event, name: name) }
        } catch let error as StatusError where write.tolerates(error) {
            return
        } catch {
            if let event = write.onFailure { self.record(event, error: error) }
            throw error
        }
    }

    private func finish(_ key: C.Key, decidedAt: Instant, requeueAt: Instant?, failed: Bool) {
        let cameToRest = !failed && requeueAt.map { $0 > decidedAt } ?? true
        self.throttle.withLock { $0.record(key, cameToRest: cameToRest, now: self.clock.steady()) }
        let now = self.clock.now()
        let standsForOutage = self.outage.withLock { $0.key == key }
        self.queue.withLock { queue in
            if standsForOutage { queue.add(key, at: now + WriteOutage<C.Key>.retryInterval) }
            if failed { queue.addRateLimited(key, now: now) } else { queue.forget(key) }
            // If the clock was set back meanwhile, the requeue time may be years away.
            if let requeueAt { queue.add(key, at: now < decidedAt ? now : requeueAt) }
            queue.finish(key, now: now)
        }
        self.loop.noteChange()
    }

    private func record(_ event: EventNote, name: String = "", error: (any Error)? = nil) {
        let message = event.completed(name: name, error: error).message
        self.recorder.record(event.object, event.type, reason: event.reason, message: message)
    }
}
