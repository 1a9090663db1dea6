/// One entry of the replicated log.
package struct LogEntry: Hashable, Sendable {
    /// The entry type. The raw values are written to disk.
    package enum Kind: UInt8, Sendable {
        /// A command for the state machine.
        case command = 0
        /// A no-op. A new leader commits one in its own term so that the entries of earlier terms are committed with
        /// it.
        case leadership = 1
        /// A `MembershipChange`, which takes effect on each member as soon as its log has the entry.
        case membership = 2
    }

    /// The term of the leader that made it.
    package var term: Term
    /// The entry's log index.
    package var index: LogIndex
    /// The entry type.
    package var kind: Kind
    /// The command, which is opaque to Raft, or the encoded change in a membership entry.
    package var data: [UInt8]

    /// Creates an entry.
    package init(term: Term, index: LogIndex, kind: Kind = .command, data: [UInt8]) {
        self.term = term
        self.index = index
        self.kind = kind
        self.data = data
    }

    /// The decoded membership change; nil for other entries, or if it cannot be decoded.
    package var membershipChange: MembershipChange? {
        self.kind == .membership ? MembershipChange(encoded: self.data) : nil
    }

    /// The size counted against byte limits: the data plus its share of framing.
    package var weight: Int { self.data.count + 32 }
}
