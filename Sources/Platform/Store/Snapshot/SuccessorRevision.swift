package import Core
internal import Storage

/// The first revision of a store that succeeds another one, after a restore or a forced new cluster.
///
/// Clients may have seen revisions of which no copy is left, and must never see them again with another meaning. So the
/// successor begins at the microseconds since 1970. No store makes a million revisions a second, so it is ahead of all
/// its predecessors, wherever they ran. Such numbers stay below 2^53, and thus exact in JavaScript, until the year
/// 2255.
package enum SuccessorRevision {
    /// The least lead over the predecessor: a second of the clock.
    private static let leadMin: Int64 = 1_000_000
    /// A lead beyond this is not that of a member or a client of the same store.
    package static let gap = Self.leadMin / 2
    /// The lead if the clock is wrong. It exceeds what any cluster writes between two backups. With a good clock it
    /// would put the store 17 minutes ahead, and a restore elsewhere within that time would begin below it.
    private static let leadWithoutClock: Int64 = 1_000_000_000
    /// A time in 2001, in microseconds. A clock before it has not been set.
    private static let clockMin: Int64 = 1_000_000_000_000_000

    /// Returns the first revision of the successor.
    /// - Parameter known: the highest revision that any predecessor is known to have reached.
    package static func first(after known: Int64, now: Instant) -> Int64 {
        let microseconds = now.nanosecondsSinceEpoch / 1_000
        let isClockGood = microseconds > max(known, Self.clockMin)
        return max(microseconds, known.plus(isClockGood ? Self.leadMin : Self.leadWithoutClock))
    }

    /// True if a revision can only be one of a successor of the store that is at `current`.
    package static func isOfSuccessor(_ revision: Int64, current: Int64) -> Bool {
        revision > Self.clockMin && revision > current.plus(Self.gap)
    }

    /// The revision of the store in a data directory, which may be running or damaged; nil if it cannot be read.
    package static func known(in dataDirectory: String) -> Int64? {
        StateFile.peekRevision(in: "\(dataDirectory)/state")
    }
}
