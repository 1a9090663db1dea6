/// A Raft message between members.
package struct RaftMessage: Hashable, Sendable {
    /// The request or response in a message.
    package enum Body: Hashable, Sendable {
        /// A vote request, or a pre-vote request if `isPreVote`, with the candidate's last entry. `isForced` means that
        /// the leader asked for the election, so having a leader is no reason to refuse.
        case voteRequest(lastIndex: LogIndex, lastTerm: Term, isPreVote: Bool, isForced: Bool)
        /// The response to `voteRequest`.
        case voteResponse(granted: Bool, isPreVote: Bool)
        /// The entries that follow (`previousIndex`, `previousTerm`), and the leader's commit index.
        case append(previousIndex: LogIndex, previousTerm: Term, entries: [LogEntry], commitIndex: LogIndex)
        /// The log now equals the leader's up to `matchIndex`.
        case appendAccepted(matchIndex: LogIndex)
        /// The follower has no matching entry at `previousIndex`. The leader should retry at `hintIndex` or earlier.
        case appendRejected(previousIndex: LogIndex, hintIndex: LogIndex)
        /// A leader's heartbeat. `round` numbers the confirmation rounds for linearizable reads.
        case heartbeat(commitIndex: LogIndex, round: UInt64)
        /// The response to `heartbeat`.
        case heartbeatResponse(round: UInt64)
        /// A snapshot for a follower that needs entries which the leader has already compacted.
        case snapshot(LogSnapshot)
        /// Commands for the leader to append.
        case proposal([[UInt8]])
        /// A request to the leader for the read index of the read `id`.
        case readRequest(id: UInt64)
        /// The response to `readRequest`. The index is nil if the leader cannot confirm the read.
        case readResponse(id: UInt64, index: LogIndex?)
        /// A leader's request to start an election at once, sent to transfer leadership.
        case timeoutNow
    }

    /// The sender.
    package var from: NodeID
    /// The recipient.
    package var to: NodeID
    /// The sender's term; in a pre-vote, the term that the election would have.
    package var term: Term
    /// The payload.
    package var body: Body

    /// A message from one member to another.
    package init(from: NodeID, to: NodeID, term: Term, body: Body) {
        self.from = from
        self.to = to
        self.term = term
        self.body = body
    }

    /// False for a message that no correct member sends and no log may hold: terms or indexes that could overflow,
    /// entries with gaps or from a later term than the sender's, or a membership that cannot be decoded.
    var isWellFormed: Bool {
        guard self.term.rawValue <= Int64.max else { return false }
        switch self.body {
        case .append(let previousIndex, _, let entries, _):
            return entries.enumerated().allSatisfy { offset, entry in
                entry.index == previousIndex.advanced(by: offset + 1) && entry.term <= self.term
                    && (entry.kind != .membership || entry.membershipChange != nil)
            }
        case .snapshot(let snapshot):
            return snapshot.index.rawValue <= Int64.max && snapshot.term <= self.term
        case .voteRequest, .voteResponse, .appendAccepted, .appendRejected, .heartbeat, .heartbeatResponse, .proposal,
            .readRequest, .readResponse, .timeoutNow:
            return true
        }
    }
}
