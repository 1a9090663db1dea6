internal import Core
internal import Synchronization

/// A member's counters for `/metrics`, beyond those in its status. Counting is a lock-free addition.
final class StoreMetrics: Sendable {
    /// The histograms. Each is updated once per group commit.
    let registry = MetricRegistry()
    /// The WAL fsync latency.
    let logSync: Metric<Histogram>
    /// The recent syncs of the WAL. Only the log's thread changes it, so that its lock is hardly ever waited for.
    let pace = Mutex(SyncPace())
    /// The commit latency of the state file.
    let stateCommit: Metric<Histogram>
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

    init() {
        let bounds = Histogram.bounds(from: 0.001, factor: 2, count: 14)
        self.logSync = self.registry.histogram(
            "etcd_disk_wal_fsync_duration_seconds",
            help: "WAL fsync latency.",
            bounds: bounds
        )
        self.stateCommit = self.registry.histogram(
            "etcd_disk_backend_commit_duration_seconds",
            help: "Backend commit latency.",
            bounds: bounds
        )
    }
}
