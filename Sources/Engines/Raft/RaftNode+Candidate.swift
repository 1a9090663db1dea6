extension RaftNode {
    mutating func becomePreCandidate() {
        // The term stays as it is, so a member that was cut off cannot depose the leader on its return (dissertation
        // §9.6).
        self.role = .preCandidate
        self.leader = nil
        self.resetElectionTimer()
        self.startBallot(isPreVote: true)
    }

    /// Starts an election. `isForced` means that the leader asked for it, so having a leader is no reason to refuse.
    mutating func becomeCandidate(isForced: Bool = false) {
        precondition(!self.isLeader, "leader \(self.id) of term \(self.term) campaigns")
        self.role = .candidate
        self.term = self.term.next
        self.vote = self.id
        self.leader = nil
        self.forgetProposals()
        self.resetElectionTimer()
        self.startBallot(isPreVote: false, isForced: isForced)
    }

    private mutating func startBallot(isPreVote: Bool, isForced: Bool = false) {
        self.votes = [:]
        self.askForVotes(isPreVote: isPreVote, isForced: isForced)
        // For a sole voter, its own vote decides the ballot at once.
        self.didVote(self.id, granted: true, isPreVote: isPreVote)
    }

    /// Asks again the voters that have not answered: a message was lost, or they ignored it because they still followed
    /// the old leader. Otherwise a whole election timeout would be wasted.
    mutating func repeatBallot() {
        guard self.role != .follower, self.electionElapsed.isMultiple(of: self.settings.heartbeatTicks) else { return }
        self.askForVotes(isPreVote: self.role == .preCandidate, isForced: false)
    }

    private mutating func askForVotes(isPreVote: Bool, isForced: Bool) {
        let term = isPreVote ? self.term.next : self.term
        for peer in self.membership.voting where peer != self.id && self.votes[peer] == nil {
            let request = RaftMessage.Body.voteRequest(
                lastIndex: self.log.lastIndex,
                lastTerm: self.log.lastTerm,
                isPreVote: isPreVote,
                isForced: isForced
            )
            self.send(request, to: peer, term: term)
        }
    }

    mutating func didVote(_ peer: NodeID, granted: Bool, isPreVote: Bool) {
        // A granted pre-vote promises nothing, so a late one must not be counted as a vote.
        guard self.role == (isPreVote ? .preCandidate : .candidate) else { return }
        self.votes[peer] = self.votes[peer] ?? granted
        let votes = self.votes
        if self.membership.isQuorum(Set(votes.filter(\.value).keys)) {
            if isPreVote {
                self.becomeCandidate()
            } else {
                self.becomeLeader()
            }
        } else if self.membership.isLost(Set(votes.filter { !$0.value }.keys)) {
            self.becomeFollower(term: self.term, leader: nil)
        }
    }
}
