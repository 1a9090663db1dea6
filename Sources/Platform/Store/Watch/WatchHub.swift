internal import MVCC
internal import Synchronization

/// Distributes change events to watchers. Keeps the newest in a window; a watcher is a cursor in the store's history.
///
/// A watcher that has seen everything is parked. A change affects only the watchers whose range contains it; the others
/// stay parked and count as having seen it. An affected watcher with a receiver also stays parked and gets the change
/// directly; the others are woken and poll. A watcher that is behind the window reads from the state file.
final class WatchHub: Sendable {
    /// The result of a watcher's poll.
    enum Step {
        case events([ChangeEvent], next: Int64)
        /// The watcher needs changes that are no longer in the window.
        case behind
        /// The watcher has seen everything up to this revision.
        case upToDate(Int64)
        case ended(StoreError)
    }

    typealias Woken = (id: UInt64, wake: CheckedContinuation<Int64, Never>, cursor: Int64)

    struct Parked {
        var cursor: Int64
        var wake: CheckedContinuation<Int64, Never>
        var receiver: (any WatchReceiver)?
    }

    struct State {
        var window: WatchWindow
        var index = WatchIndex()
        var watcherCount = 0
        var parked: [UInt64: Parked] = [:]
        /// Watchers that are to return from their next attempt to park at once.
        var nudged: Set<UInt64> = []
        /// True while events are being delivered to receivers; none is woken until that is done.
        var isTelling = false
        var nextID: UInt64 = 1
        var failure: StoreError?
    }

    /// The approximate maximum size of a watcher's batch.
    static let batchWeightMax = 1 << 20

    let state: Mutex<State>
    private let keepsDeliveredChanges: Bool

    /// - Parameter keepsDeliveredChanges: false to drop earlier changes whenever a new one finds all watchers parked.
    init(currentRevision: Int64, weightMax: Int, countMax: Int, keepsDeliveredChanges: Bool = true) {
        self.keepsDeliveredChanges = keepsDeliveredChanges
        let window = WatchWindow(currentRevision: currentRevision, weightMax: weightMax, countMax: countMax)
        self.state = Mutex(State(window: window))
    }

    /// The newest revision that watchers have been told of.
    var currentRevision: Int64 { self.state.withLock { $0.window.currentRevision } }

    /// The oldest revision from which the window has all changes.
    var firstRevision: Int64 { self.state.withLock { $0.window.firstRevision } }

    /// All changes in a range after a revision; nil if they are not known any more.
    func changes(after revision: Int64, in range: KeyRange) -> [ChangeEvent]? {
        self.state.withLock { $0.window.changes(from: revision + 1, in: range, weightMax: .max)?.events }
    }

    /// True if the watcher is parked, waiting for events.
    func isParked(_ id: UInt64) -> Bool { self.state.withLock { $0.parked[id] != nil } }

    // MARK: Changes

    /// Adds changes, one list per revision, and wakes the affected watchers. The caller must then pass the result to
    /// `run`, which notifies those with a receiver.
    func publish(_ changes: [[ChangeEvent]]) -> WatchDeliveries {
        let (woken, deliveries) = self.state.withLock { state -> ([Woken], WatchDeliveries) in
            let before = state.window.currentRevision
            if !self.keepsDeliveredChanges, state.parked.count == state.watcherCount { state.window.removeAll() }
            for events in changes {
                guard let revision = events.first?.current.modRevision else { continue }
                state.window.append(events, revision: revision)
            }
            return Self.concerned(changes, before: before, state: &state)
        }
        Self.resume(woken)
        return deliveries
    }

    /// Takes note that nothing changed up to a revision.
    func advance(to revision: Int64) {
        self.state.withLock { $0.window.advance(to: revision) }
    }

    /// Delivers batches to their receivers, and wakes the watchers whose receivers refuse.
    func run(_ deliveries: WatchDeliveries) {
        guard !deliveries.pending.isEmpty else { return }
        let refusing = deliveries.pending.filter { !$0.receiver.receive($0.batch) }
        let woken = self.state.withLock { state -> [Woken] in
            state.isTelling = false
            var woken: [Woken] = []
            for told in refusing {
                guard let parked = state.parked.removeValue(forKey: told.id) else { continue }
                woken.append((told.id, parked.wake, told.cursor))
            }
            // Watchers that were nudged meanwhile have now received everything, so they can be woken.
            for id in state.nudged.sorted() {
                guard let parked = state.parked.removeValue(forKey: id) else { continue }
                state.nudged.remove(id)
                woken.append((id, parked.wake, max(parked.cursor, state.window.currentRevision + 1)))
            }
            return woken
        }
        Self.resume(woken)
    }

    /// Returns the affected watchers to wake, and the deliveries for those with a receiver.
    private static func concerned(
        _ changes: [[ChangeEvent]],
        before: Int64,
        state: inout State
    ) -> ([Woken], WatchDeliveries) {
        var groups: [KeyRange: (events: [ChangeEvent], watchers: [UInt64])] = [:]
        var order: [KeyRange] = []
        for event in changes.joined() {
            state.index.visit(event.current.key) { range, watchers in
                if groups[range] == nil { order.append(range) }
                groups[range, default: ([], watchers)].events.append(event)
            }
        }
        var woken: [Woken] = []
        var deliveries = WatchDeliveries()
        let current = state.window.currentRevision
        for range in order {
            guard let (events, watchers) = groups[range], let last = events.last else { continue }
            let weight = events.reduce(0) { $0 + $1.weight }
            let batch = WatchBatch(events: events, revision: current)
            for id in watchers {
                guard let parked = state.parked[id], parked.cursor <= last.current.modRevision else { continue }
                let cursor = max(parked.cursor, before + 1)
                // A watcher that starts at a future revision may want only the later of these events.
                if let receiver = parked.receiver, parked.cursor <= before + 1, weight <= Self.batchWeightMax {
                    deliveries.pending.append(
                        WatchDeliveries.Delivery(id: id, receiver: receiver, batch: batch, cursor: cursor)
                    )
                } else {
                    state.parked[id] = nil
                    woken.append((id, parked.wake, cursor))
                }
            }
        }
        state.isTelling = !deliveries.pending.isEmpty
        return (woken, deliveries)
    }

    /// True if there is any watcher; otherwise no events need to be delivered.
    var isWatched: Bool { self.state.withLock { $0.watcherCount > 0 } }

    /// Restarts the window at a revision whose changes were not kept, and wakes all watchers to catch up from the
    /// state.
    func startOver(at revision: Int64) {
        let woken = self.state.withLock { state in
            let before = state.window.currentRevision
            state.window.advance(to: revision)
            state.window.removeAll()
            defer { state.parked = [:] }
            return state.parked.map { Woken($0.key, $0.value.wake, max($0.value.cursor, before + 1)) }
        }
        Self.resume(woken)
    }

    /// Resumes watchers, the oldest first.
    static func resume(_ woken: [Woken]) {
        for watcher in woken.sorted(by: { $0.id < $1.id }) { watcher.wake.resume(returning: watcher.cursor) }
    }

    /// Ends all watches.
    func end(_ error: StoreError) {
        let woken = self.state.withLock { state in
            state.failure = state.failure ?? error
            defer { state.parked = [:] }
            return state.parked.map { Woken($0.key, $0.value.wake, $0.value.cursor) }
        }
        Self.resume(woken)
    }
}
