extension RaftNode {
    /// Processes a received message. Throws if it conflicts with committed entries; the member must then stop.
    package mutating func step(_ message: RaftMessage) throws(RaftError) {
        // A message for another member, or from this one, can only come from a mix-up of addresses.
        guard message.to == self.id, message.from != self.id else { return }
        guard message.isWellFormed else { return }
        if message.term > self.term {
            guard self.acceptsNewerTerm(of: message) else { return }
        } else if message.term < self.term {
            self.answerStale(message)
            return
        }
        try self.stepCurrent(message)
    }

    /// Processes a message of the current term.
    private mutating func stepCurrent(_ message: RaftMessage) throws(RaftError) {
        switch message.body {
        case .voteRequest(let lastIndex, let lastTerm, let isPreVote, _):
            self.answerVote(message, lastIndex: lastIndex, lastTerm: lastTerm, isPreVote: isPreVote)
        case .voteResponse(let granted, let isPreVote):
            // A pre-vote is granted for one term: a late one from an earlier ballot says nothing about this one.
            if isPreVote, granted, message.term != self.term.next { return }
            self.didVote(message.from, granted: granted, isPreVote: isPreVote)
        case .append(let previousIndex, let previousTerm, let entries, let commitIndex):
            self.follow(message.from)
            try self.append(
                from: message.from,
                after: (previousIndex, previousTerm),
                entries: entries,
                commitIndex: commitIndex
            )
        case .heartbeat(let commitIndex, let round):
            self.follow(message.from)
            // This is safe without a consistency check only because `sendHeartbeats` limits the index.
            _ = self.log.commit(to: commitIndex)
            self.send(.heartbeatResponse(round: round), to: message.from)
        case .snapshot(let snapshot):
            self.follow(message.from)
            self.install(snapshot, from: message.from)
        case .timeoutNow:
            // Skip the pre-vote: the leader knows that this log is complete, and wants to be replaced.
            guard self.mayLead, self.role != .leader else { return }
            self.becomeCandidate(isForced: true)
        case .proposal(let commands):
            self.take(commands)
        case .readRequest(let id):
            self.answerRead(id, for: message.from)
        case .readResponse(let id, let index):
            self.didAnswerRead(id, index)
        case .appendAccepted, .appendRejected, .heartbeatResponse:
            guard self.role == .leader else { return }
            self.stepLeader(message)
        }
    }

    /// Returns true if a message with a higher term should be handled; adopts the term where the rules say so.
    private mutating func acceptsNewerTerm(of message: RaftMessage) -> Bool {
        switch message.body {
        case .voteRequest(_, _, let isPreVote, let isForced):
            // A member that hears from a leader does not help to replace it (dissertation §4.2.3).
            let hearsLeader = self.leader != nil && self.electionElapsed < self.settings.electionTicks
            if hearsLeader && !isForced { return false }
            if !isPreVote { self.becomeFollower(term: message.term, leader: nil) }
        case .voteResponse(let granted, let isPreVote):
            // A granted pre-vote carries the proposed term, which has not begun.
            if !(isPreVote && granted) { self.becomeFollower(term: message.term, leader: nil) }
        case .append, .heartbeat, .snapshot, .timeoutNow:
            self.becomeFollower(term: message.term, leader: message.from)
        case .appendAccepted, .appendRejected, .heartbeatResponse, .proposal, .readRequest, .readResponse:
            self.becomeFollower(term: message.term, leader: nil)
        }
        return true
    }

    /// Tells a member with an older term the current term, so that it does not stay behind forever.
    private mutating func answerStale(_ message: RaftMessage) {
        switch message.body {
        case .append, .heartbeat, .snapshot:
            // Only the term of this answer matters: it makes the former leader step down (Raft §5.1).
            self.send(.appendRejected(previousIndex: .zero, hintIndex: .zero), to: message.from)
        case .voteRequest(_, _, isPreVote: true, _):
            self.send(.voteResponse(granted: false, isPreVote: true), to: message.from)
        case .readRequest(let id):
            self.answerRead(id, for: message.from)
        case .voteRequest, .voteResponse, .appendAccepted, .appendRejected, .heartbeatResponse, .readResponse,
            .timeoutNow, .proposal:
            // A command for an earlier leader is dropped. Its sender learns from the first entry of this term that the
            // command is lost, and can then propose it again without it being applied twice.
            break
        }
    }

    private mutating func answerVote(_ message: RaftMessage, lastIndex: LogIndex, lastTerm: Term, isPreVote: Bool) {
        // There is one vote in a term, which a repeated request gets again (Raft §5.2). A pre-vote for a later term
        // binds nobody, so any number may be granted.
        let isFree = self.vote == message.from || (self.vote == nil && self.leader == nil)
        let mayVote = isPreVote ? message.term > self.term || isFree : isFree
        // The winner then has every committed entry, since it was elected by a majority (Raft §5.4.1).
        let granted = mayVote && self.log.isUpToDate(lastIndex: lastIndex, lastTerm: lastTerm)
        if granted && !isPreVote {
            self.vote = message.from
            self.resetElectionTimer()
        }
        // A granted pre-vote names the proposed term, by which the candidate knows its ballot. A rejection names this
        // term, so that a candidate that is behind catches up.
        let term = granted ? message.term : self.term
        self.send(.voteResponse(granted: granted, isPreVote: isPreVote), to: message.from, term: term)
    }
}
