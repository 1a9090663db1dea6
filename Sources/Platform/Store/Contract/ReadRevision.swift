/// Sentinel values for reads that name no specific revision.
package enum ReadRevision {
    /// The newest state; a read of it is linearizable.
    package static let newest: Int64 = 0
    /// The state that is fastest to read. It includes all writes made through this store; other writes may lag briefly.
    package static let recent: Int64 = -1
}
