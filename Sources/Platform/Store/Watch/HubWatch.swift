internal import MVCC
internal import Synchronization

/// A watch on a hub: a range, and a cursor in the history.
final class HubWatch: StoreWatchSource {
    /// Reads the next changes in a range that the hub no longer has. `next` is the revision to continue from.
    typealias History = @Sendable (KeyRange, _ cursor: Int64) throws -> (events: [ChangeEvent], next: Int64)

    private struct State {
        var cursor: Int64
        var wantsProgress = false
        var isCancelled = false
        /// True for a slow watcher, which is catching up on old changes.
        var isSlow = false
    }

    private let id: UInt64
    private let range: KeyRange
    private let hub: WatchHub
    private let metrics: StoreMetrics?
    private let history: History
    private let state: Mutex<State>

    /// - Parameters:
    ///   - revision: the first revision to report; 0 for future changes only.
    ///   - metrics: the metrics that count this watch, if any.
    init(
        range: KeyRange,
        from revision: Int64,
        hub: WatchHub,
        metrics: StoreMetrics? = nil,
        history: @escaping History
    ) {
        self.id = hub.register(range)
        self.range = range
        self.hub = hub
        let cursor = revision > 0 ? revision : hub.currentRevision + 1
        self.metrics = metrics
        self.history = history
        self.state = Mutex(State(cursor: cursor))
        metrics?.watchers.add(1, ordering: .relaxed)
    }

    deinit {
        self.hub.forget(self.id, self.range)
        self.metrics?.watchers.subtract(1, ordering: .relaxed)
        self.note(isSlow: false)
    }

    func requestProgress() {
        self.state.withLock { $0.wantsProgress = true }
        self.hub.nudge(self.id)
    }

    func cancel() {
        self.state.withLock { $0.isCancelled = true }
        self.hub.nudge(self.id)
    }

    func next() async throws -> StoreWatchBatch? {
        try await self.next(receiver: nil).map { StoreWatchBatch(events: $0.map(StoreEvent.init), revision: $1) }
    }

    /// Returns the next MVCC events. While it waits, changes go to `receiver`, and only those that the receiver refuses
    /// are returned.
    func next(receiver: (any WatchReceiver)?) async throws -> (events: [ChangeEvent], revision: Int64)? {
        while true {
            try Task.checkCancellation()
            let (cursor, isCancelled) = self.state.withLock { ($0.cursor, $0.isCancelled) }
            if isCancelled { return nil }
            switch self.hub.poll(self.range, from: cursor) {
            case .ended(let error):
                throw error
            case .events(let events, let next):
                self.note(isSlow: false)
                if let batch = self.advance(events, next) { return batch }
            case .behind:
                self.note(isSlow: true)
                let found = try self.history(self.range, cursor)
                if let batch = self.advance(found.events, found.next) { return batch }
            case .upToDate(let revision):
                self.note(isSlow: false)
                // Advance the cursor now, so that a compaction before the next poll does not affect it.
                let cursor = self.pass(revision)
                if self.takesProgress() { return ([], revision) }
                let resumeAt = await self.hub.park(self.id, self.range, from: cursor, receiver: receiver)
                self.state.withLock { $0.cursor = max($0.cursor, resumeAt) }
            }
        }
    }

    private func note(isSlow: Bool) {
        let change = self.state.withLock { state -> Int in
            guard state.isSlow != isSlow else { return 0 }
            state.isSlow = isSlow
            return isSlow ? 1 : -1
        }
        if change != 0 { self.metrics?.slowWatchers.add(change, ordering: .relaxed) }
    }

    private func advance(_ events: [ChangeEvent], _ next: Int64) -> (events: [ChangeEvent], revision: Int64)? {
        self.state.withLock { $0.cursor = next }
        return events.isEmpty ? nil : (events, next - 1)
    }

    /// Moves the cursor past a revision without events and returns it. A cursor at a future revision stays.
    private func pass(_ revision: Int64) -> Int64 {
        self.state.withLock { state in
            state.cursor = max(state.cursor, revision + 1)
            return state.cursor
        }
    }

    private func takesProgress() -> Bool {
        self.state.withLock { state in
            defer { state.wantsProgress = false }
            return state.wantsProgress
        }
    }
}
