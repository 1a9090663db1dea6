/// A snapshot of the state machine, which replaces the log up to `index`.
package struct LogSnapshot: Hashable, Sendable {
    /// The last entry it contains.
    package var index: LogIndex
    /// That entry's term.
    package var term: Term
    /// The cluster membership as of that entry.
    package var membership: Membership
    /// The state or its location; opaque to Raft.
    package var data: [UInt8]

    /// A snapshot that stands for all entries up to `index`.
    package init(index: LogIndex, term: Term, membership: Membership, data: [UInt8]) {
        self.index = index
        self.term = term
        self.membership = membership
        self.data = data
    }
}
