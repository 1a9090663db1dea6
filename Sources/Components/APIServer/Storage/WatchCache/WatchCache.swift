internal import APIRules
internal import Core
internal import Logging
internal import Logs
internal import Store
internal import Synchronization

/// Follows one resource in the store, once for all who watch it.
///
/// A watcher is a cursor in the cache's window of recent events: it costs nothing while it is idle, and one that reads
/// too slowly continues from the store; it never holds up another.
final class WatchCache: Sendable {
    /// Changes, and the revision up to which they are complete.
    typealias Batch = (events: [WatchCacheEvent], revision: Int64)
    /// The first key and the exclusive end.
    typealias KeyRange = (start: [UInt8], end: [UInt8])

    /// The error for a cursor after which the cache cannot tell all changes.
    struct Expired: Error {}

    /// The error when the server stops, or the resource is removed or redefined. Clients must start a new watch.
    struct Ended: Error {}

    private struct State {
        var endsClients = false
        var isOver = false
        /// True once there were many watchers. It stays true, because they matter most while they are disconnected.
        var isCrowded = false
        var window: EventWindow?
        var waiters = WatchWaiters()
        var watch: StoreWatch?
    }

    private static let pauseAfterFailure = Duration.milliseconds(200)
    /// The longest time for which a cache that is about to end waits for changes that it lacks.
    private static let catchUpTimeMax = Duration.seconds(5)
    private static let catchUpInterval = Duration.milliseconds(50)
    /// The number from which watchers are many.
    private static let crowdMin = 64

    private let store: any KeyValueStore
    let codec: StorageCodec
    private let budget: CacheBudget.Share
    private let state = Mutex(State())

    init(store: any KeyValueStore, codec: StorageCodec, budget: CacheBudget.Share) {
        self.store = store
        self.codec = codec
        self.budget = budget
    }

    deinit { self.budget.give(self.state.withLock { $0.window?.bytes ?? 0 }) }

    /// Changes the state, and counts the change of the window's size in the budget.
    private func changeWindow<Result: Sendable>(_ body: (inout State) -> Result) -> Result {
        self.state.withLock { state in
            let before = state.window?.bytes ?? 0
            defer { self.budget.overdraw((state.window?.bytes ?? 0) - before) }
            return body(&state)
        }
    }

    /// Follows the store until the task is cancelled or `end()` is called. When the store fails, the window is given
    /// up: watchers are told to start anew, and following begins again.
    func run(logger: Logger, clock: any WallClock) async {
        while !Task.isCancelled, !self.isOver {
            do {
                try await self.follow(clock: clock) { logger.succeeded(to: "watch the store", self.name) }
            } catch {
                if Task.isCancelled || self.isOver { break }
                logger.failed(to: "watch the store", self.name, cause: error, logAfter: .zero, holdsUpLoop: true)
            }
            // After `end()` the window stays, so that watchers can still deliver the changes in it.
            if self.isOver { return }
            self.reset()
            do { try await clock.sleep(for: Self.pauseAfterFailure) } catch { break }
        }
        self.reset()
    }

    private var isOver: Bool { self.state.withLock { $0.isOver } }

    private var name: String { String(decoding: self.codec.keys.range(namespace: nil).start, as: UTF8.self) }

    private func follow(clock: any WallClock, didOpen: () -> Void) async throws {
        let range = self.codec.keys.range(namespace: nil)
        let revision = try await self.store.currentRevision()
        // Naming the revision leaves no gap, whatever is written between the two calls.
        let watch = try await self.store.watch(start: range.start, end: range.end, from: revision + 1)
        let waiters = self.changeWindow { state in
            state.window = EventWindow(startingAt: revision)
            state.watch = state.isOver ? nil : watch
            return state.waiters.takeAll()
        }
        defer { watch.cancel() }
        didOpen()
        for waiter in waiters { waiter.resume(returning: nil) }
        // If `end()` came before the watch was stored, it has found none to cancel.
        if self.isOver { return }
        var batches = watch.makeAsyncIterator()
        while let batch = try await batches.nextAfterRest() {
            guard batch.hasFormerStates else {
                throw StoreError(.compacted, "an object's state before revision \(batch.revision) is lost")
            }
            let woken = self.fanOut(batch)
            if woken >= Self.crowdMin { self.state.withLock { $0.isCrowded = true } }
            if !batch.events.isEmpty, let pause = Self.pause(afterWaking: woken) { try await clock.sleep(for: pause) }
        }
    }

    /// The time for which further changes are gathered after many watchers were woken; nil after a few.
    ///
    /// Each woken watcher costs a task switch and a system call, whether it has one event to send or many. The pause is
    /// about three times that work, but limited, because it adds to the latency.
    static func pause(afterWaking watchers: Int) -> Duration? {
        watchers < Self.crowdMin ? nil : min(.microseconds(60) * watchers, .milliseconds(12))
    }

    /// Adds changes to the window and wakes the interested watchers. A progress notification wakes all of them.
    /// - Returns: the number of watchers that were woken.
    private func fanOut(_ batch: StoreWatchBatch) -> Int {
        let events = batch.events.map { WatchCacheEvent($0, codec: self.codec) }
        let attributes = self.state.withLock { $0.waiters.attributes }
        // Finding an event's interests may decode its object, so it is done outside of the lock.
        var concerned: Set<WatchInterest>? = []
        for event in events {
            guard let interests = event.interests(in: attributes) else {
                concerned = nil
                break
            }
            concerned?.formUnion(interests)
        }
        let (waiters, passed) = self.changeWindow { state in
            // This is the revision before the batch, since woken watchers skip to it and must still read the batch.
            let passed = state.window?.revision
            // One busy resource leaves room for the others.
            let freeBytes = min(self.budget.freeBytes, self.budget.bytesMax / 2 - (state.window?.bytes ?? 0))
            state.window?.append(events, revision: batch.revision, freeBytes: freeBytes)
            if events.isEmpty { return (state.waiters.removeAll(), passed) }
            // A watcher that has arrived meanwhile with another attribute was not considered, so all are woken.
            guard let concerned, state.waiters.attributes == attributes else {
                return (state.waiters.takeAll(), passed)
            }
            return (state.waiters.take(concerned), passed)
        }
        for waiter in waiters { waiter.resume(returning: passed) }
        return waiters.count
    }

    private func reset() {
        let (waiters, passed) = self.changeWindow { state in
            let passed = state.window?.revision
            state.window = nil
            state.watch = nil
            return (state.waiters.takeAll(), passed)
        }
        for waiter in waiters { waiter.resume(returning: passed) }
    }

    /// A number that rises with every change to the resource; nil while the cache does not follow the store.
    var generation: UInt64? { self.state.withLock { $0.window?.lastChange }.map { UInt64(clamping: $0) } }

    /// Requests a progress notification from the store, so that watchers of a quiet resource learn the revision.
    func requestProgress() {
        self.state.withLock { $0.watch }?.requestProgress()
    }

    /// Tells the watchers of an interest up to which revision nothing has concerned them.
    func wake(_ interest: WatchInterest) {
        let (waiters, passed) = self.state.withLock { ($0.waiters.take([interest]), $0.window?.revision) }
        for waiter in waiters { waiter.resume(returning: passed) }
    }

    /// True if it would be costly for watchers to turn to the store: there are many, or each of them would call the
    /// conversion webhook again.
    var keepsChangesLong: Bool {
        self.state.withLock { $0.isCrowded } || self.codec.definition.custom?.converter != nil
    }

    /// Lets the window forget what has grown old.
    func age() {
        let slowly = self.keepsChangesLong
        self.changeWindow { $0.window?.age(slowly: slowly) }
    }

    /// The revision up to which the window is complete; waits until the cache follows the store.
    /// - Throws: `Ended` where it follows it no more.
    func currentRevision() async throws -> Int64 {
        while true {
            try Task.checkCancellation()
            if self.isOver { throw Ended() }
            if let revision = self.state.withLock({ $0.window?.revision }) { return revision }
            _ = await self.wait(for: .everything) { $0.window == nil && !$0.isOver }
        }
    }

    /// Ends the watches of clients, while the server's own go on.
    func endClients() {
        let (waiters, passed) = self.state.withLock { state in
            state.endsClients = true
            return (state.waiters.takeAll(), state.window?.revision)
        }
        for waiter in waiters { waiter.resume(returning: passed) }
    }

    /// Waits until the window has the changes that are in the store now. It gives up after a few seconds, because an
    /// old etcd reports no progress, and a conversion webhook may be gone.
    func catchUp(clock: any WallClock) async throws {
        let revision = try await self.store.currentRevision()
        try await becomesTrue(within: Self.catchUpTimeMax, every: Self.catchUpInterval, clock: clock) {
            self.requestProgress()
            return self.state.withLock { $0.window?.revision ?? 0 } >= revision
        }
    }

    /// Stops following the store, and ends all watches once they have delivered the known changes.
    func end() {
        let (waiters, passed, watch) = self.state.withLock { state in
            state.isOver = true
            defer { state.watch = nil }
            return (state.waiters.takeAll(), state.window?.revision, state.watch)
        }
        watch?.cancel()
        for waiter in waiters { waiter.resume(returning: passed) }
    }

    /// Returns the changes after `cursor`, as soon as there are any of interest or the store reports progress.
    /// - Parameters:
    ///   - range: the keys that can matter, to which a read of the store is limited; nil for all.
    ///   - isForClient: if true, `Ended` is thrown as soon as the server stops.
    func next(
        after cursor: Int64,
        _ interest: WatchInterest = .everything,
        in range: KeyRange? = nil,
        isForClient: Bool = false
    ) async throws -> Batch {
        var cursor = cursor
        var isConfirmed = false
        var hasFailed = false
        while true {
            try Task.checkCancellation()
            if isForClient, self.state.withLock({ $0.endsClients }) { throw Ended() }
            let (read, isOver) = self.state.withLock { ($0.window?.read(after: cursor), $0.isOver) }
            switch read {
            case .events(let events, let revision): return (events, revision)
            case .behind:
                // A store that has just come back must not get a watch for each watcher.
                if hasFailed { throw Expired() }
                return try await self.readStore(after: cursor, in: range ?? self.codec.keys.range(namespace: nil))
            case .upToDate, nil:
                hasFailed = read == nil
                if isOver { throw Ended() }
                // Progress without a new revision is still the occasion for a bookmark.
                if isForClient, isConfirmed { return ([], cursor) }
                let passed = await self.wait(for: interest) { [cursor] state in
                    if state.isOver || isForClient && state.endsClients { return false }
                    return state.window.map { cursor >= $0.revision } ?? true
                }
                // The window may have moved past the cursor while nothing in it was of interest.
                cursor = max(cursor, passed ?? cursor)
                // The cursor may also be ahead of the window, which does not move with changes to other resources.
                isConfirmed = passed != nil
            }
        }
    }

    /// Returns the next of the changes that the window lacks.
    private func readStore(after cursor: Int64, in range: KeyRange) async throws -> Batch {
        do {
            let watch = try await self.store.watch(start: range.start, end: range.end, from: cursor + 1)
            defer { watch.cancel() }
            // Without this, a range that has not changed would give no answer.
            watch.requestProgress()
            for try await batch in watch where batch.revision > cursor {
                guard batch.hasFormerStates else { break }
                return (batch.events.map { WatchCacheEvent($0, codec: self.codec) }, batch.revision)
            }
        } catch {
            // The watcher lists again, which overcomes a compaction and reports any other failure.
        }
        try Task.checkCancellation()
        throw Expired()
    }

    /// Suspends until something of interest changes; returns at once when `condition`, checked under the lock, does not
    /// hold. Returns up to which revision nothing of interest happened, if that is known.
    private func wait(for interest: WatchInterest, while condition: (borrowing State) -> Bool) async -> Int64? {
        let id = self.state.withLock { $0.waiters.makeID() }
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let mustWait = self.state.withLock { state in
                    // Checking and registering under one lock leaves no moment in which a change or a cancellation is
                    // missed.
                    guard !Task.isCancelled, condition(state) else { return false }
                    state.waiters.add(continuation, id: id, interest: interest)
                    return true
                }
                if !mustWait { continuation.resume(returning: nil) }
            }
        } onCancel: {
            self.state.withLock { $0.waiters.take(id: id) }?.resume(returning: nil)
        }
    }
}

extension StoreWatchBatch {
    /// False if a compaction has taken an object's former state. A `DELETED` event must carry that, and a selector
    /// needs it to tell that an object no longer matches, so watchers have to list again.
    fileprivate var hasFormerStates: Bool { self.events.allSatisfy { $0.isCreation || $0.previous != nil } }
}
