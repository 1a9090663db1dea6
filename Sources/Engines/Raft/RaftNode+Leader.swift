extension RaftNode {
    mutating func becomeLeader() {
        self.require(.candidate)
        self.role = .leader
        self.leader = self.id
        self.electionElapsed = 0
        self.heartbeatElapsed = 0
        self.transfer = nil
        // Nothing is known about the other logs, which other leaders may have changed (Raft figure 2).
        self.progress = [:]
        for peer in self.membership.all {
            self.progress[peer] = Progress(nextIndex: self.log.lastIndex.next, now: self.now)
        }
        self.progress[self.id] = Progress(
            nextIndex: self.log.lastIndex.next,
            matchIndex: self.log.durableIndex,
            now: self.now
        )
        // Entries of earlier terms are committed only with one of this term (Raft §5.4.2). An empty entry does that
        // without waiting for a client (Raft §8).
        self.leadershipIndex = self.appendOwn(.leadership, []).index
    }

    mutating func tickLeader() {
        if let transfer = self.transfer, self.now >= transfer.deadline { self.transfer = nil }
        if self.electionElapsed >= self.settings.electionTicks {
            self.electionElapsed = 0
            // Check-quorum: a leader that is cut off steps down, so its clients try elsewhere (dissertation §6.2).
            guard self.membership.isQuorum(Set(self.membership.voting.filter(self.isActive))) else {
                self.becomeFollower(term: self.term, leader: nil)
                return
            }
        }
        self.heartbeatElapsed += 1
        guard self.heartbeatElapsed >= self.settings.heartbeatTicks else { return }
        self.heartbeatElapsed = 0
        self.sendHeartbeats()
    }

    /// The members that this leader sends to: all others, including those that a change not yet applied removes, so
    /// that they learn of it.
    private var peers: [NodeID] { self.progress.keys.filter { $0 != self.id }.sorted() }

    /// True if the member was heard from within the election timeout.
    private func isActive(_ peer: NodeID) -> Bool {
        if peer == self.id { return true }
        guard let progress = self.progress[peer] else { return false }
        return self.now - progress.heardAt <= self.settings.electionTicks
    }

    /// A member's replication progress; nil if this node is not the leader or the member is unknown.
    package func progress(of peer: NodeID) -> MemberProgress? {
        guard self.role == .leader, let progress = self.progress[peer] else { return nil }
        return MemberProgress(
            matchIndex: progress.matchIndex,
            isActive: peer == self.id || progress.hasAnswered && self.isActive(peer),
            isLearner: !self.membership.isVoter(peer)
        )
    }

    mutating func stepLeader(_ message: RaftMessage) {
        let peer = message.from
        guard self.progress[peer] != nil else { return }
        self.progress[peer]?.didHear(now: self.now, self.settings)
        switch message.body {
        case .appendAccepted(let matchIndex):
            // A follower cannot have more entries than the leader, so such a response is ignored.
            guard matchIndex <= self.log.lastIndex else { return }
            self.didAdvance(peer, to: matchIndex)
            if self.transfer?.target == peer { self.continueTransfer() }
        case .appendRejected(let previousIndex, let hintIndex):
            self.progress[peer]?.didReject(previousIndex: previousIndex, hintIndex: hintIndex)
        case .heartbeatResponse(let round):
            self.didConfirmRead(round: round, by: peer)
            self.askAgain(peer)
        case .voteRequest, .voteResponse, .append, .heartbeat, .snapshot, .proposal, .readRequest, .readResponse,
            .timeoutNow:
            break
        }
    }

    /// Records that a member has the log up to `index`, and commits what a quorum now has.
    mutating func didAdvance(_ peer: NodeID, to index: LogIndex) {
        guard self.progress[peer]?.didAccept(index) == true else { return }
        self.commitByQuorum()
    }

    /// Commits what a quorum holds, if it is of this term (Raft §5.4.2). Followers learn of it with the next `Ready`.
    mutating func commitByQuorum() {
        self.require(.leader)
        let progress = self.progress
        let quorumIndex = self.membership.quorumIndex { progress[$0]?.matchIndex ?? .zero }
        precondition(quorumIndex <= self.lastIndex, "a quorum has \(quorumIndex), the leader \(self.lastIndex)")
        // An entry of an earlier term can still be replaced although a majority has it (Raft figure 8).
        guard self.log.term(at: quorumIndex) == self.term, self.log.commit(to: quorumIndex) else { return }
        self.startEarlyReads()
    }

    mutating func sendHeartbeats() {
        self.require(.leader)
        for peer in self.peers {
            let known = self.progress[peer]?.matchIndex ?? .zero
            // Unlike in the paper, a heartbeat does not check that the logs match. Beyond `known`, the follower may
            // have other entries, which it must not commit.
            let commitIndex = min(known, self.log.commitIndex)
            self.send(.heartbeat(commitIndex: commitIndex, round: self.reads.round), to: peer)
        }
    }

    /// Sends every follower its missing entries, as far as flow control allows, and the commit index.
    mutating func replicate() {
        self.require(.leader)
        for peer in self.peers {
            while self.hasMore(for: peer), self.sendAppend(to: peer) {}
            self.tellCommitIndex(to: peer)
        }
    }

    private func hasMore(for peer: NodeID) -> Bool {
        guard let progress = self.progress[peer], progress.mayReceive(self.settings) else { return false }
        // While the match index is unknown, even a message without entries helps to find it.
        if case .probing = progress.mode, progress.matchIndex < self.log.lastIndex { return true }
        return progress.nextIndex <= self.log.lastIndex
    }

    /// Sends a new commit index at once to a follower that has the entries, because a client may be waiting there.
    mutating func tellCommitIndex(to peer: NodeID) {
        guard let progress = self.progress[peer], progress.mode == .replicating,
            progress.toldCommitIndex < min(self.log.commitIndex, progress.nextIndex.previous)
        else { return }
        self.sendAppend(to: peer)
    }

    /// Sends another append to a member that responds but has not acknowledged its entries, in case they were lost.
    private mutating func askAgain(_ peer: NodeID) {
        guard let progress = self.progress[peer], progress.mode == .replicating,
            progress.matchIndex < progress.nextIndex.previous
        else { return }
        self.sendAppend(to: peer)
    }

    /// Sends one append message to a peer. Returns true if more could be sent after it.
    @discardableResult
    private mutating func sendAppend(to peer: NodeID) -> Bool {
        guard let progress = self.progress[peer], progress.mayReceive(self.settings) else { return false }
        let previousIndex = progress.nextIndex.previous
        guard let previousTerm = self.log.term(at: previousIndex) else {
            // The entries that the follower needs were compacted (Raft §7).
            self.progress[peer]?.waitForSnapshot(nil)
            self.pending.snapshotsWanted.append(peer)
            return false
        }
        let entries = self.log.slice(
            from: progress.nextIndex,
            through: self.log.lastIndex,
            bytesMax: self.settings.messageBytesMax
        )
        let body = RaftMessage.Body.append(
            previousIndex: previousIndex,
            previousTerm: previousTerm,
            entries: entries,
            commitIndex: self.log.commitIndex
        )
        self.send(body, to: peer)
        self.progress[peer]?.didSend(entries)
        let end = previousIndex.advanced(by: entries.count)
        self.progress[peer]?.toldCommitIndex = min(self.log.commitIndex, end)
        return true
    }

    // MARK: What the driver tells of the way to a member

    /// Sends a snapshot to a member that was named in `Ready.snapshotsWanted`.
    package mutating func sendSnapshot(_ snapshot: LogSnapshot, to peer: NodeID) {
        guard self.role == .leader, case .snapshot(nil) = self.progress[peer]?.mode else { return }
        self.progress[peer]?.waitForSnapshot(Progress.SnapshotEnd(index: snapshot.index, term: snapshot.term))
        self.send(.snapshot(snapshot), to: peer)
    }

    /// Reports that a member received its snapshot. Replication resumes after it, unless the member loses it again.
    package mutating func snapshotDelivered(to peer: NodeID) {
        self.progress[peer]?.didDeliverSnapshot()
    }

    /// Reports that a snapshot could not be created or delivered.
    package mutating func snapshotFailed(for peer: NodeID) {
        guard case .snapshot = self.progress[peer]?.mode else { return }
        // Without the pause, the leader would make one snapshot after another for a member that is down.
        self.progress[peer]?.startProbing(isPaused: true)
    }

    /// Reports that messages to a member were lost, so that the leader probes its log again.
    package mutating func peerUnreachable(_ peer: NodeID) {
        guard case .replicating = self.progress[peer]?.mode else { return }
        self.progress[peer]?.startProbing(isPaused: true)
    }
}
