/// A read-only view of a member's replication progress, as the leader tracks it.
package struct MemberProgress: Hashable, Sendable {
    /// The index up to which the member's log matches the leader's.
    package var matchIndex: LogIndex
    /// True if the member responded recently.
    package var isActive: Bool
    /// True if the member is a non-voting learner.
    package var isLearner: Bool
}
