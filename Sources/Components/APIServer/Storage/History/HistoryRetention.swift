internal import Linux

/// The limits on the earlier versions of objects that the store keeps for `mctl history`, `undo` and `get --at`.
package struct HistoryRetention: Hashable, Sendable {
    /// The age up to which versions are kept; zero turns the history off.
    package var duration: Duration
    /// The approximate size of all earlier versions, beyond which those of the noisiest keys are dropped sooner.
    package var bytesMax: Int64
    /// The size above which the store refuses writes; etcd's default if it is not known.
    package var quotaBytes: Int64 = 2 << 30

    /// Creates the limits, by default those of a cluster that has no such settings.
    package init(duration: Duration = .seconds(6 * 3600), bytesMax: Int64 = Int64(MachineMemory.fit(128 << 20))) {
        self.duration = duration
        self.bytesMax = bytesMax
    }

    /// The part of that size that the `VersionArchive` may take. The journal of its revisions may take as much again.
    var archiveBytesMax: Int64 { self.bytesMax / 4 }

    /// The size of one server's writes after which a compaction is due. Twice as much may wait for it.
    var growthBytesMax: Int64 { self.quotaBytes / 16 }
}
