internal import Storage

/// A member's injectable dependencies, so that a simulation can replace disk, network and threads.
struct MemberDependencies: Sendable {
    /// The disk for the write-ahead log; nil: the data directory.
    var logDisk: (any Disk)?
    /// True if the machine has not rebooted since the state was written; see `StateFile`.
    var trustsMemory = true
    /// Called before the state is written. A simulation throws `.full` here to fake a full disk.
    var checkRoom: @Sendable () throws(StorageError) -> Void = {}
    /// The transport for peer messages; nil: the network.
    var peers: (any PeerOutbox)?
    /// The threads for blocking work.
    var threads: any StoreThreads = SystemThreads()
    /// The number of applied entries kept in memory for slow followers to catch up; those further behind get a
    /// snapshot.
    var entriesKeptForPeers = 5_000
    /// The first ID for proposals and reads.
    var firstNumber = UInt64.random(in: 1 ... .max)
}
