internal import Dispatch
internal import Synchronization

/// A queue from other threads and tasks to one consumer thread. Putting never blocks; taking waits.
final class Mailbox<Item: Sendable>: Sendable {
    private struct State {
        var items: [Item] = []
        var isWaiting = false
        var isClosed = false
        /// True if another thread is doing the waiting consumer's work.
        var isBorrowed = false
        /// True if the waiting consumer must wake up once no other thread is doing its work.
        var isCalled = false
    }

    private let state = Mutex(State())
    private let arrival = DispatchSemaphore(value: 0)

    /// Adds an item. Returns false, and does nothing, if the box is closed or holds `limit` items.
    @discardableResult
    func put(_ item: Item, limit: Int = .max) -> Bool {
        let (isAccepted, mustWake) = self.state.withLock { state in
            guard !state.isClosed, state.items.count < limit else { return (false, false) }
            state.items.append(item)
            // A borrower wakes the consumer when it calls `giveBack`.
            guard !state.isBorrowed else { return (true, false) }
            defer { state.isWaiting = false }
            return (true, state.isWaiting)
        }
        if mustWake { self.arrival.signal() }
        return isAccepted
    }

    /// Lets the caller do the consumer's work, if the consumer is waiting and has no items. The consumer keeps waiting
    /// until `giveBack`, which must follow.
    func borrow() -> Bool {
        self.state.withLock { state in
            guard state.isWaiting, !state.isBorrowed, !state.isClosed, state.items.isEmpty else { return false }
            state.isBorrowed = true
            return true
        }
    }

    /// Ends a `borrow`. With `isCalled`, the consumer wakes up to check for work and recompute its timeout.
    func giveBack(isCalled: Bool) {
        let mustWake = self.state.withLock { state in
            state.isBorrowed = false
            state.isCalled = state.isCalled || isCalled
            guard state.isCalled || state.isClosed || !state.items.isEmpty else { return false }
            state.isWaiting = false
            return true
        }
        if mustWake { self.arrival.signal() }
    }

    /// Takes all items. If there are none, it waits for one, for `timeout`, or for a wake-up from `giveBack`. Returns
    /// nil if the mailbox is closed and empty.
    func takeAll(timeout: Duration?) -> [Item]? {
        var timeout = timeout
        while true {
            let taken: [Item]?? = self.state.withLock { state in
                if state.isBorrowed {
                    state.isCalled = true
                    timeout = nil
                    return .none
                }
                state.isWaiting = false
                defer { state.isCalled = false }
                if !state.items.isEmpty {
                    defer { state.items = [] }
                    return .some(.some(state.items))
                }
                if state.isClosed { return .some(.none) }
                if state.isCalled || timeout == .zero { return .some(.some([])) }
                state.isWaiting = true
                return .none
            }
            if let taken { return taken }
            guard let limit = timeout else {
                self.arrival.wait()
                continue
            }
            if case .timedOut = self.arrival.wait(timeout: .now() + Self.interval(limit)) { timeout = .zero }
        }
    }

    /// Marks the consumer as waiting. It is for a simulation, which runs the consumer's turns itself.
    func markWaiting() {
        self.state.withLock { $0.isWaiting = $0.isWaiting || ($0.items.isEmpty && !$0.isClosed && !$0.isCalled) }
    }

    /// True if no items are queued.
    var isEmpty: Bool { self.state.withLock { $0.items.isEmpty } }

    /// Accepts no more items; what is there can still be taken.
    func close() {
        self.state.withLock { $0.isClosed = true }
        self.arrival.signal()
    }

    private static func interval(_ duration: Duration) -> DispatchTimeInterval {
        let (seconds, attoseconds) = duration.components
        let whole = seconds.multipliedReportingOverflow(by: 1_000_000_000)
        return whole.overflow ? .never : .nanoseconds(Int(whole.partialValue + attoseconds / 1_000_000_000))
    }
}
