/// A read-only view of a member's replication progress, as the leader tracks it.
package struct MemberProgress: Hashable, Sendable {
    /// Its log equals the leader's up to here.
    package var matchIndex: LogIndex
    /// True if the member responded recently.
    package var isActive: Bool
    /// True if the member is a non-voting learner.
    package var isLearner: Bool

    /// A state of affairs.
    package init(matchIndex: LogIndex, isActive: Bool, isLearner: Bool) {
        self.matchIndex = matchIndex
        self.isActive = isActive
        self.isLearner = isLearner
    }
}
