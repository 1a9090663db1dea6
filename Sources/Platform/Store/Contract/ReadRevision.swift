/// Sentinel values for reads that name no specific revision.
package enum ReadRevision {
    /// The newest state; a read of it is linearizable.
    package static let newest: Int64 = 0
    /// The state that can be told soonest. It has all that was written through this store; what others wrote may take a
    /// moment to be in it.
    package static let recent: Int64 = -1
}
