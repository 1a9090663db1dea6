extension RaftNode {
    mutating func becomeFollower(term: Term, leader: NodeID?) {
        precondition(term >= self.term, "follower of term \(term) after term \(self.term)")
        // Within a term the vote is kept, since a second one could elect a second leader (Raft §5.2).
        if term > self.term {
            self.term = term
            self.vote = nil
            self.forgetProposals()
        }
        self.role = .follower
        self.leader = leader
        self.votes = [:]
        self.progress = [:]
        self.transfer = nil
        self.abandonReads()
        self.resetElectionTimer()
    }

    /// Follows a leader of this term after a message from it, and resets the election timer.
    mutating func follow(_ leader: NodeID) {
        guard self.role == .follower, self.leader == leader else {
            self.becomeFollower(term: self.term, leader: leader)
            return
        }
        self.electionElapsed = 0
    }

    mutating func append(
        from leader: NodeID,
        after previous: (index: LogIndex, term: Term),
        entries: [LogEntry],
        commitIndex: LogIndex
    ) throws(RaftError) {
        self.require(.follower)
        if previous.index < self.log.commitIndex {
            // The message is outdated: this member already has all entries up to its commit index.
            self.send(.appendAccepted(matchIndex: self.log.commitIndex), to: leader)
            return
        }
        // If this entry matches, so do all before it (the Log Matching Property, Raft §5.3).
        guard self.log.term(at: previous.index) == previous.term else {
            // Entries of later terms than the leader's at that point can not match: skip them all at once.
            var hint = min(previous.index.previous, self.log.lastIndex)
            while hint > self.log.commitIndex, let term = self.log.term(at: hint), term > previous.term {
                hint = hint.previous
            }
            self.send(.appendRejected(previousIndex: previous.index, hintIndex: hint), to: leader)
            return
        }
        let added = try self.log.merge(entries)
        if let first = added.first {
            // Membership changes in entries that were replaced are undone.
            self.memberships.removeAll { $0.index >= first.index }
            self.adoptMembership(of: added)
        }
        let matchIndex = previous.index.advanced(by: entries.count)
        // Entries beyond `matchIndex` may be left from a former leader, so they are not committed (Raft figure 2).
        _ = self.log.commit(to: min(commitIndex, matchIndex))
        self.send(.appendAccepted(matchIndex: matchIndex), to: leader)
    }

    mutating func install(_ snapshot: LogSnapshot, from leader: NodeID) {
        self.require(.follower)
        // A late snapshot must not take back entries that are committed here.
        guard snapshot.index > self.log.commitIndex else {
            self.send(.appendAccepted(matchIndex: self.log.commitIndex), to: leader)
            return
        }
        guard self.log.term(at: snapshot.index) != snapshot.term else {
            // The log already contains everything that the snapshot covers.
            _ = self.log.commit(to: snapshot.index)
            self.send(.appendAccepted(matchIndex: snapshot.index), to: leader)
            return
        }
        // The log ends before the snapshot or conflicts with it, so none of it can be kept (Raft §7).
        self.log.restore(snapshot)
        self.memberships = [(snapshot.index, snapshot.membership)]
        self.pending.snapshot = snapshot
        self.send(.appendAccepted(matchIndex: snapshot.index), to: leader)
    }
}
