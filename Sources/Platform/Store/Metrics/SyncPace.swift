/// The pace at which a member's log reaches the disk. It does no I/O.
package struct SyncPace: Sendable {
    /// The duration beyond which a sync is slow; etcd warns of the same.
    package static let limit = Duration.seconds(1)

    /// The number of writes that have begun, and of those that have ended.
    private(set) var writes = (begun: 0, ended: 0)
    /// One bit for each of the last eight syncs, which is set if it was slow.
    private var slowSyncs: UInt8 = 0
    /// The duration of the last slow sync.
    private var lastSlow = Duration.zero

    /// The number of the write that is under way; nil if there is none. If it stays the same, the disk hangs.
    package var pendingWrite: Int? { self.writes.begun == self.writes.ended ? nil : self.writes.begun }

    /// The duration of the last slow sync, if half of the recent ones were slow.
    package var slowness: Duration? { self.slowSyncs.nonzeroBitCount >= UInt8.bitWidth / 2 ? self.lastSlow : nil }

    mutating func beginWrite() { self.writes.begun += 1 }

    mutating func endWrite() { self.writes.ended = self.writes.begun }

    mutating func record(sync duration: Duration) {
        self.slowSyncs = self.slowSyncs << 1 | (duration > Self.limit ? 1 : 0)
        if duration > Self.limit { self.lastSlow = duration }
    }
}
