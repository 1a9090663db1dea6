/// A lease's remaining TTL as recorded by the leader, for a later leader to resume from.
package struct LeaseCheckpoint: Hashable, Sendable {
    /// The lease.
    package var id: Int64
    /// Seconds; 0: all of its time.
    package var remaining: Int64

    /// A lease with so many seconds left.
    package init(id: Int64, remaining: Int64) {
        self.id = id
        self.remaining = remaining
    }
}
