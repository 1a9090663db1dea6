internal import Linux

/// The configuration of a store member.
package struct StoreMemberConfiguration: Sendable {
    /// The data directory for log and state; created if missing.
    package var dataDirectory: String
    /// The storage quota: the state size in bytes beyond which writes are refused.
    package var quotaBytes: Int = 2 << 30
    /// The WAL segment size.
    package var segmentBytes: Int = 16 << 20
    /// The bytes of applied entries after which the state is checkpointed and the log before that is removed.
    package var checkpointBytes: Int = 32 << 20
    /// The bytes written to the state file that also trigger a checkpoint. The file can be this much larger than its
    /// data.
    package var stateWrittenBytes: Int = MachineMemory.fit(32 << 20)
    /// The bytes of recent history kept in memory for watchers; those that lag further read the state file.
    package var watchWindowBytes: Int = MachineMemory.fit(16 << 20)
    /// The maximum number of revisions in that history.
    package var watchWindowRevisions: Int = 10_000
    /// False to drop that history whenever a new change finds all watchers up to date.
    package var keepsDeliveredChanges = true
    /// The maximum number of pending writes; more are refused.
    package var waitingWritesMax: Int = 10_000
    /// The clustering configuration; nil for a single member.
    package var cluster: StoreClusterConfiguration?
    /// True to force a new single-member cluster from the data on disk, whatever became of the log and the other
    /// members.
    package var forcesNewCluster = false
    /// True if a forced cluster keeps its revision and its ID, as in etcd. Otherwise it is a successor of the former
    /// one: it gets a new ID, and begins at a `SuccessorRevision` with all before it compacted.
    package var forcesAsEtcd = false
    /// The command that starts the member, which `StoreServer.run` shows in its advice with a flag added.
    package var startCommand: String
    /// The authentication settings, used once authentication is enabled.
    package var auth = StoreAuthConfiguration()
    /// The time without a renewal after which a lease's remaining TTL is checkpointed, as in etcd.
    package var leaseCheckpointInterval: Duration = .seconds(300)
    /// The clock for lease expiry.
    package var clock: any MonotonicClock = SystemMonotonicClock()
    /// The clock from which new member IDs are derived.
    package var epochClock: any EpochClock = SystemEpochClock()

    /// The usual settings for a directory.
    package init(dataDirectory: String) {
        self.dataDirectory = dataDirectory
        self.startCommand = "martlet store --data-dir \(dataDirectory)"
    }

    /// The settings for a member in the process of an API server, which has only one watch for each resource, and
    /// keeps recent changes itself.
    package static func embedded(dataDirectory: String) -> Self {
        var configuration = Self(dataDirectory: dataDirectory)
        configuration.watchWindowBytes = 1 << 20
        configuration.keepsDeliveredChanges = false
        return configuration
    }
}
