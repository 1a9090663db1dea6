/// Gives the tables of one process their turns at the kernel, first come, first served.
///
/// A `KernelTable` trusts what it reads back only if no other transaction came between. Two tables that are checked at
/// the same tick would otherwise spoil that for each other, and be replaced whole at every tick.
actor TransactionQueue {
    static let shared = TransactionQueue()

    private var isTaken = false
    private var waiters: [CheckedContinuation<Void, Never>] = []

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
