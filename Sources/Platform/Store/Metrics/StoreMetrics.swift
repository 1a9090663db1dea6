internal import Synchronization

/// A member's counters for `/metrics`, beyond those in its status. Counting is a lock-free addition.
final class StoreMetrics: Sendable {
    /// The WAL fsync latency.
    let logSync = DurationHistogram()
    /// The commit latency of the state file.
    let stateCommit = DurationHistogram()
    /// Proposals of this member that are under way or wait for a leader.
    let proposalsPending = Atomic<Int>(0)
    /// The number of this member's proposals that failed.
    let proposalsFailed = Atomic<UInt64>(0)
    /// Keys written and deleted since the start.
    let puts = Atomic<UInt64>(0)
    let deletes = Atomic<UInt64>(0)
    /// Reads of ranges since the start.
    let ranges = Atomic<UInt64>(0)
    /// The number of watches, and of slow ones, which read old changes from the disk.
    let watchers = Atomic<Int>(0)
    let slowWatchers = Atomic<Int>(0)
    /// Streams on which clients watch.
    let watchStreams = Atomic<Int>(0)
}
