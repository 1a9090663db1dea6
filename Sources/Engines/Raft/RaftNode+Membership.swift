// Membership changes. They are log entries that take effect on each member as soon as its log has them (Raft §6).
extension RaftNode {
    /// Proposes a new membership, with a context for the state machine. Returns the term and index of the entry.
    ///
    /// A change of more than one voter goes through a joint configuration, which the leader leaves automatically.
    package mutating func propose(
        membership target: Membership,
        context: [UInt8]
    ) throws(RaftRequestError) -> (term: Term, index: LogIndex) {
        guard self.role == .leader else { throw RaftRequestError(.notLeader) }
        guard self.transfer == nil else { throw RaftRequestError(.transferUnderway) }
        guard !target.voters.isEmpty, !target.isJoint else { throw RaftRequestError(.invalid) }
        // Two changes at once could leave two majorities that do not overlap (dissertation §4.1).
        guard self.mayChangeMembership, !self.membership.isJoint else { throw RaftRequestError(.changeUnderway) }
        let change = MembershipChange(membership: self.membership.step(to: target), context: context)
        let entry = self.appendOwn(.membership, change.encoded())
        return (entry.term, entry.index)
    }

    /// True if no membership change is pending. This leader's first entry counts as one: a change before it is
    /// committed could be decided by a majority that does not overlap with an earlier leader's.
    private var mayChangeMembership: Bool {
        self.log.handedOutIndex >= self.leadershipIndex && self.memberships.count == 1
    }

    /// True if this member may be elected: as a voter, or while the change that removes its vote is not known to be
    /// committed, since it may be the only one to have that change (Raft dissertation §4.2.2).
    var mayLead: Bool { self.memberships.contains { $0.membership.isVoter(self.id) } }

    /// Puts the membership changes in newly appended entries into effect.
    mutating func adoptMembership(of entries: some Sequence<LogEntry>) {
        for entry in entries {
            guard let change = entry.membershipChange else { continue }
            let latest = self.memberships[self.memberships.count - 1].index
            precondition(entry.index > latest, "membership from entry \(entry.index) after that from \(latest)")
            self.memberships.append((entry.index, change.membership))
            guard self.role == .leader else { continue }
            for peer in change.membership.all where self.progress[peer] == nil {
                self.progress[peer] = Progress(nextIndex: self.log.lastIndex.next, now: self.now)
            }
        }
    }

    /// Handles a committed membership change: drops the earlier memberships, which can no longer be restored.
    mutating func didHandOut(_ entry: LogEntry) {
        while self.memberships.count > 1, self.memberships[1].index <= entry.index { self.memberships.removeFirst() }
        guard self.role == .leader else { return }
        let membership = self.membership
        for peer in self.progress.keys.sorted() where !membership.contains(peer) {
            // The last message tells the member that its removal is committed.
            if peer != self.id { self.tellCommitIndex(to: peer) }
            self.progress[peer] = nil
        }
        if let transfer = self.transfer, !membership.isVoter(transfer.target) { self.transfer = nil }
        // A leader that removes itself goes on leading until that change is committed (dissertation §4.2.2).
        if !membership.isVoter(self.id), self.memberships.count == 1 { self.stepDown() }
        // The members that have answered may form a quorum now, and a sole voter gets no more answers.
        if self.role == .leader { self.answerConfirmedReads() }
    }

    /// Leaves a joint configuration once it is committed. The member that is the leader at that time does this.
    mutating func leaveJointMembership() {
        guard self.membership.isJoint, self.mayChangeMembership else { return }
        self.appendOwn(.membership, MembershipChange(membership: self.membership.withoutOutgoing).encoded())
    }

    /// Steps down after this leader has lost its vote. It transfers leadership to the most up-to-date voter, so that
    /// the cluster does not wait for an election timeout.
    private mutating func stepDown() {
        // Replicate first, so that the others learn of the change.
        self.replicate()
        let progress = self.progress
        let heir = self.membership.voters.max { left, right in
            (progress[left]?.matchIndex ?? .zero) < (progress[right]?.matchIndex ?? .zero)
        }
        if let heir { self.send(.timeoutNow, to: heir) }
        self.becomeFollower(term: self.term, leader: nil)
    }
}
