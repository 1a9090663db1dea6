internal import Synchronization

/// A has-leader flag for requests that require a leader; checking it is a one-byte load.
///
/// The log thread updates it. As in etcd, streams are ended only after there has been no leader for some time, because
/// waiting for a new one is cheaper than reconnecting.
final class LeaderPresence: Sendable {
    /// The number of election timeouts without a leader after which streams end, as in etcd.
    static let timeoutsMax = 3

    private struct State {
        var ticksWithout = 0
        var nextID: UInt64 = 0
        var waiting: [UInt64: CheckedContinuation<Void, any Error>] = [:]
        /// The streams that were cancelled before they began to wait.
        var cancelled: Set<UInt64> = []
    }

    private let isThere = Atomic(false)
    private let state = Mutex(State())

    /// True if a leader is currently known.
    var hasLeader: Bool { self.isThere.load(ordering: .relaxed) }

    func update(hasLeader: Bool) {
        self.isThere.store(hasLeader, ordering: .relaxed)
        if hasLeader { self.state.withLock { $0.ticksWithout = 0 } }
    }

    /// Counts a tick, and fails all waiting streams after `ticksMax` ticks without a leader.
    func tick(ticksMax: Int) {
        guard !self.hasLeader else { return }
        let lost = self.state.withLock { state -> [CheckedContinuation<Void, any Error>] in
            state.ticksWithout += 1
            guard state.ticksWithout >= ticksMax else { return [] }
            defer { state.waiting = [:] }
            return state.waiting.keys.sorted().compactMap { state.waiting[$0] }
        }
        for stream in lost { stream.resume(throwing: StoreError(.unavailable, EtcdText.noLeader)) }
    }

    /// Waits until the leader is lost or the task is cancelled, and then throws.
    func waitForLoss() async throws {
        let id = self.state.withLock { state in
            state.nextID += 1
            return state.nextID
        }
        defer { self.state.withLock { _ = $0.cancelled.remove(id) } }
        try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                let isCancelled = self.state.withLock { state in
                    guard !state.cancelled.contains(id) else { return true }
                    state.waiting[id] = continuation
                    return false
                }
                if isCancelled { continuation.resume(throwing: CancellationError()) }
            }
        } onCancel: {
            let waiting = self.state.withLock { state in
                state.cancelled.insert(id)
                return state.waiting.removeValue(forKey: id)
            }
            waiting?.resume(throwing: CancellationError())
        }
    }
}
