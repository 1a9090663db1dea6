internal import Core
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Logs
internal import Synchronization
internal import Wire

/// Runs one controller: queues its work, carries out its writes, records its events, and tries again what failed.
///
/// State: `Mutex`. Work on one key is never done twice at a time.
package final class ControllerRunner<C: Controller>: Sendable {
    /// The maximum number of keys that are reconciled concurrently.
    static var workersMax: Int { 8 }
    /// The maximum sleep, which bounds how late a clock change or a machine suspend is noticed.
    private static var sleepMax: Duration { .seconds(60) }

    private let controller: C
    /// The resource of the first watch, whose objects an `ObjectKey` stands for.
    private let resource: GroupVersionResource?
    private let informers: SharedInformers
    private let executor: WriteExecutor
    private let recorder: EventRecorder
    private let provider: ProviderClient?
    private let clock: any WallClock
    private let logger: Logger
    private let loop: ReconcileLoop
    private let queue = Mutex(WorkQueue<C.Key>())

    /// Registers with the informers, which must not run yet.
    package init(
        _ controller: C,
        client: KubernetesClient,
        informers: SharedInformers,
        recorder: EventRecorder,
        provider: ProviderClient? = nil,
        clock: any WallClock,
        logger: Logger
    ) {
        self.controller = controller
        self.informers = informers
        self.executor = WriteExecutor(client: client, informers: informers)
        self.recorder = recorder
        self.provider = provider
        self.clock = clock
        self.logger = logger
        self.loop = ReconcileLoop(clock: clock)
        let watches = controller.watches
        self.resource = watches.first?.resource
        for watch in watches {
            let handler: SharedInformers.CustomHandler = { [unowned self] resource, change in
                guard let work = change.latest.map({ GuardedWork(C.name, on: $0) }) else { return }
                guard change.new == nil || !work.isSkipped else { return }
                let keys = self.informers.withWorld { world in work.run { watch.keys(resource, change, world) } }
                self.enqueue(keys)
            }
            guard let resource = watch.resource else {
                informers.onCustomChange(indexes: watch.indexes, handler)
                continue
            }
            let scope = InformerScope(resource)
            informers.require(scope, indexes: watch.indexes)
            informers.onChange(scope) { handler(resource, $0) }
        }
    }

    /// The metrics of the controller's work queue.
    package var statistics: WorkQueueStatistics {
        let now = self.clock.now()
        return self.queue.withLock { $0.statistics(now: now) }
    }

    /// Works until cancelled.
    package func run() async {
        await self.informers.waitForSync()
        await withTaskGroup(of: Void.self) { group in
            var workers = 0
            await self.loop.run {
                let now = self.clock.now()
                switch self.queue.withLock({ $0.next(now: now) }) {
                case .key(let key):
                    if workers == Self.workersMax {
                        await group.next()
                        workers -= 1
                    }
                    workers += 1
                    group.addTask { await self.work(on: key) }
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

    private func work(on key: C.Key) async {
        let now = self.clock.now()
        let decision = await self.decide(key, now: now)
        self.report(decision, on: key)
        do {
            try await self.execute(decision)
            if decision.warning == nil { self.logger.succeeded(to: "reconcile", "\(key)") }
            self.finish(key, decidedAt: now, requeueAt: decision.requeueAt, failed: false)
        } catch {
            self.logger.failed(to: "reconcile", "\(key)", cause: error, patience: Self.patience(with: error, decision))
            self.finish(key, decidedAt: now, requeueAt: decision.requeueAt, failed: true)
        }
    }

    /// The time for which a key may fail without a line in the log. Stale caches and waiting are part of normal work.
    private static func patience(with error: any Error, _ decision: Reconciliation) -> Duration {
        if let wait = error as? WriteExecutor.NotYet, wait.description != decision.failure { return .seconds(300) }
        guard let status = error as? StatusError else { return .seconds(5) }
        let isRace = status.isConflict || status.isAlreadyExists || status.isNotFound || status.isNamespaceTerminating
        return .seconds(isRace ? 300 : 5)
    }

    /// Reconciles a key on a snapshot of the informers' caches, outside their lock.
    func decide(_ key: C.Key, now: Instant) async -> Reconciliation {
        let controller = self.controller
        var work = GuardedWork(C.name, key: "")
        var decision = controller.withTurn {
            self.informers.withWorld { world in
                work = self.guardedWork(on: key, in: world)
                guard !work.isSkipped else {
                    var skip = Reconciliation()
                    skip.requeue(at: now + Quarantine.retryInterval)
                    return skip
                }
                return work.run {
                    work.passFailPoint()
                    return controller.reconcile(key, world, now: now)
                }
            }
        }
        while let inquiry = decision.inquiry {
            self.report(decision, on: key)
            decision = await self.answer(inquiry, as: work)
        }
        return decision
    }

    private func guardedWork(on key: C.Key, in world: borrowing World) -> GuardedWork {
        let subject: (resource: GroupVersionResource, key: ObjectKey)? =
            if let key = key as? ObjectKey { self.resource.map { ($0, key) } } else {
                (key as? any ResourceKey)?.subject
            }
        guard let subject, let object = world[subject.resource][subject.key] else {
            return GuardedWork(C.name, key: "\(key)")
        }
        return GuardedWork(C.name, on: object)
    }

    private func answer(_ inquiry: Inquiry, as work: GuardedWork) async -> Reconciliation {
        switch inquiry {
        case .api(let requests, let decide):
            var answers: [Inquiry.Answer] = []
            for request in requests {
                do {
                    answers.append(.success(try await self.executor.client.json(request)))
                } catch {
                    answers.append(.failure(error))
                }
            }
            return work.run { decide(answers) }
        case .provider(let calls, let decide):
            // A call that was cancelled says nothing of the provider.
            guard let answers = await self.provider?.answers(to: calls), !Task.isCancelled else {
                return Reconciliation()
            }
            return work.run { decide(answers) }
        }
    }

    private func report(_ decision: Reconciliation, on key: C.Key) {
        for event in decision.events { self.record(event) }
        guard let warning = decision.warning else { return }
        self.logger.failed(to: "reconcile", "\(key)", cause: warning, patience: .zero)
    }

    private func execute(_ decision: Reconciliation) async throws {
        do {
            for write in decision.writes { try await self.execute(write) }
            if let failure = decision.failure { throw WriteExecutor.NotYet(description: failure) }
        } catch {
            // Try to report the failure in the status, but throw the original error even if that write fails.
            if !Task.isCancelled, let write = decision.conclusion?("\(error)") { try? await self.execute(write) }
            throw error
        }
        if let write = decision.conclusion?(nil) { try await self.execute(write) }
    }

    private func execute(_ write: Write) async throws {
        do {
            let name = try await self.executor.execute(write.action)
            if let event = write.onSuccess { self.record(event, name: name) }
        } catch let error as StatusError where write.tolerates(error) {
            return
        } catch {
            if let event = write.onFailure { self.record(event, error: error) }
            throw error
        }
    }

    private func finish(_ key: C.Key, decidedAt: Instant, requeueAt: Instant?, failed: Bool) {
        let now = self.clock.now()
        self.queue.withLock { queue in
            if failed { queue.addRateLimited(key, now: now) } else { queue.forget(key) }
            // If the clock was set back meanwhile, the requeue time may be years away.
            if let requeueAt { queue.add(key, at: now < decidedAt ? now : requeueAt) }
            queue.finish(key, now: now)
        }
        self.loop.noteChange()
    }

    private func record(_ event: EventNote, name: String = "", error: (any Error)? = nil) {
        let message =
            switch event.suffix {
            case .nothing: event.message
            case .name: event.message + name
            case .error: event.message + (error.map { "\($0)" } ?? "")
            }
        self.recorder.record(event.object, event.type, reason: event.reason, message: message)
    }
}
