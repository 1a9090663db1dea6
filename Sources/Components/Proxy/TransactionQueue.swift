internal import Synchronization

/// Serializes the nftables transactions of this process, first come, first served.
///
/// A `KernelTable` trusts what it reads back only if no other process's transaction came in between, and need not read
/// back while there is none. So the ruleset generations that this process has produced are recorded here.
actor TransactionQueue {
    static let shared = TransactionQueue()

    private var isTaken = false
    private var waiters: [CheckedContinuation<Void, Never>] = []
    /// The latest unbroken run of this process's transactions, by the generations before and after it.
    private let run = Mutex<(start: UInt32, end: UInt32)>((0, 0))

    /// Notes a transaction by the generations before and after it.
    nonisolated func record(from before: UInt32, to after: UInt32) {
        guard after == before &+ 1 else { return }
        self.run.withLock { $0 = ($0.end == before ? $0.start : before, after) }
    }

    /// True if all transactions between two generations were this process's.
    nonisolated func areOwn(from start: UInt32, to end: UInt32) -> Bool {
        start == end || self.run.withLock { $0.start <= start && start < end && end <= $0.end }
    }

    /// Waits for the turn, which `leave` must end.
    func enter() async {
        if self.isTaken { await withCheckedContinuation { self.waiters.append($0) } }
        self.isTaken = true
    }

    func leave() {
        self.isTaken = !self.waiters.isEmpty
        if self.isTaken { self.waiters.removeFirst().resume() }
    }
}
