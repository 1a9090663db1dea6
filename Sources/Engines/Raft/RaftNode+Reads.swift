// Linearizable reads: the leader has a quorum confirm its leadership, then returns the index that a read must see.
extension RaftNode {
    /// Requests a linearizable read; the result comes with a `Ready`. A follower forwards the request to its leader.
    /// Returns false if there is no leader or too many reads are waiting.
    package mutating func read(_ id: UInt64) -> Bool {
        guard self.role != .leader else { return self.confirmRead(ReadQueue.Request(id: id)) }
        guard let leader = self.leader, self.askedReads.count < self.settings.readsWaitingMax else { return false }
        self.askedReads.append((id, self.now))
        self.send(.readRequest(id: id), to: leader)
        return true
    }

    /// Queues a read on the leader until a quorum confirms it. Returns false if too many reads are waiting.
    private mutating func confirmRead(_ request: ReadQueue.Request) -> Bool {
        guard self.reads.count + self.earlyReads.count < self.settings.readsWaitingMax else { return false }
        guard self.log.term(at: self.log.commitIndex) == self.term else {
            // A leader knows the commit index only after it commits an entry of its own term (Raft §8).
            self.earlyReads.append(request)
            return true
        }
        self.startRead(request)
        return true
    }

    private mutating func startRead(_ request: ReadQueue.Request) {
        self.require(.leader)
        precondition(
            self.log.term(at: self.commitIndex) == self.term,
            "read index \(self.commitIndex) is no entry of term \(self.term)"
        )
        // Nobody can have replaced a sole voter, so it needs no confirmation.
        guard !self.membership.isSoleVoter(self.id) else {
            self.answer(ReadQueue.Confirmed(request: request, index: self.log.commitIndex))
            return
        }
        guard self.reads.add(request, index: self.log.commitIndex) else { return }
        self.startReadRound()
    }

    private mutating func startReadRound() {
        self.reads.startRound()
        self.sendHeartbeats()
    }

    /// Starts confirming the reads that waited for the leader to commit an entry of its own term.
    mutating func startEarlyReads() {
        let waiting = self.earlyReads
        self.earlyReads = []
        for request in waiting { self.startRead(request) }
    }

    /// Handles a peer's confirmation that this member is the leader.
    mutating func didConfirmRead(round: UInt64, by peer: NodeID) {
        self.reads.confirm(round: round, by: peer)
        self.answerConfirmedReads()
    }

    /// Answers the reads that a quorum has confirmed, and starts the next round if reads are waiting.
    mutating func answerConfirmedReads() {
        repeat {
            let (confirmed, isNextDue) = self.reads.takeConfirmed(self: self.id, in: self.membership)
            for read in confirmed { self.answer(read) }
            if isNextDue { self.startReadRound() }
            // A sole voter gets no responses, so it confirms the next round itself.
        } while self.membership.isSoleVoter(self.id) && self.reads.count > 0
    }

    private mutating func answer(_ read: ReadQueue.Confirmed) {
        guard let origin = read.request.origin else {
            self.pending.reads.append(Ready.Read(id: read.request.id, index: read.index))
            return
        }
        self.send(.readResponse(id: read.request.id, index: read.index), to: origin)
    }

    /// Handles a peer's request for a read index.
    mutating func answerRead(_ id: UInt64, for peer: NodeID) {
        let request = ReadQueue.Request(id: id, origin: peer)
        guard self.role == .leader, self.confirmRead(request) else {
            self.send(.readResponse(id: id, index: nil), to: peer)
            return
        }
    }

    /// Handles the leader's response to this member's request for a read index.
    mutating func didAnswerRead(_ id: UInt64, _ index: LogIndex?) {
        guard let place = self.askedReads.firstIndex(where: { $0.id == id }) else { return }
        self.askedReads.remove(at: place)
        if let index {
            self.pending.reads.append(Ready.Read(id: id, index: index))
        } else {
            self.pending.abandonedReads.append(id)
        }
    }

    /// Abandons all pending reads after a change of leadership.
    mutating func abandonReads() {
        for request in self.reads.abandonAll() + self.earlyReads {
            if let origin = request.origin {
                self.send(.readResponse(id: request.id, index: nil), to: origin)
            } else {
                self.pending.abandonedReads.append(request.id)
            }
        }
        self.earlyReads = []
        self.pending.abandonedReads += self.askedReads.map(\.id)
        self.askedReads = []
    }

    /// Abandons the reads that the leader has not answered within an election timeout, because messages can get lost.
    /// The caller requests them again.
    mutating func abandonUnansweredReads() {
        let late = self.askedReads.prefix { self.now - $0.askedAt >= self.settings.electionTicks }
        guard !late.isEmpty else { return }
        self.pending.abandonedReads += late.map(\.id)
        self.askedReads.removeFirst(late.count)
    }
}
