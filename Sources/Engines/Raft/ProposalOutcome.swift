/// The outcome of a proposal.
package enum ProposalOutcome: Hashable, Sendable {
    /// The command is in this leader's log. It is committed at this term and index or not at all.
    case appended(term: Term, index: LogIndex)
    /// The command goes to the leader with the next `Ready`. Only this term's leader can append it, so it is lost if a
    /// committed entry of a later term is returned before it.
    case forwarded
    /// There is no leader, a leadership transfer is in progress, or too much is uncommitted. Try again later.
    case dropped
}
