/// A lease's remaining TTL as recorded by the leader, for a later leader to resume from.
package struct LeaseCheckpoint: Hashable, Sendable {
    /// The lease.
    package var id: Int64
    /// The remaining TTL in seconds; 0 means the full TTL.
    package var remaining: Int64

    /// Creates a checkpoint for a lease with `remaining` seconds left.
    package init(id: Int64, remaining: Int64) {
        self.id = id
        self.remaining = remaining
    }
}
