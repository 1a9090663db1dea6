internal import MVCC
internal import Synchronization

/// The key counts of the file's latest states, by the transaction that committed each. Readers of an older state count
/// by scanning.
final class CountsHistory: Sendable {
    private struct State {
        var transaction: Int
        var counts: KeyCounts
    }

    /// The number of states kept: more than are committed while a reader starts.
    private static let statesMax = 16

    private let states = Mutex<[State]>([])

    /// The key counts after a transaction, if known.
    func counts(of transaction: Int) -> KeyCounts? {
        self.states.withLock { states in states.last { $0.transaction == transaction }?.counts }
    }

    /// Records the counts after a transaction. Call it before the commit, so that every reader of the new state finds
    /// them. Nil clears the history.
    func note(_ counts: KeyCounts?, of transaction: Int) {
        self.states.withLock { states in
            guard let counts else {
                states = []
                return
            }
            // An aborted transaction may have had the same ID.
            states.removeAll { $0.transaction == transaction }
            if states.count == Self.statesMax { states.removeFirst() }
            states.append(State(transaction: transaction, counts: counts))
        }
    }
}
