/// The Raft hard state, which a member must persist before it sends messages, so that it never contradicts itself after
/// a crash.
package struct HardState: Hashable, Sendable {
    /// The newest term it has seen.
    package var term: Term
    /// The candidate it voted for in that term.
    package var vote: NodeID?
    /// The last known commit index; a hint that saves work at restart.
    package var commitIndex: LogIndex

    /// A state to persist, or as it was found on disk.
    package init(term: Term = Term(0), vote: NodeID? = nil, commitIndex: LogIndex = .zero) {
        self.term = term
        self.vote = vote
        self.commitIndex = commitIndex
    }
}
