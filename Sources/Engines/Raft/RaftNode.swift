internal import Core

/// The Raft state machine of one member: a value that uses no clock, disk or network.
///
/// The inputs are `tick`, `step`, `propose` and `read`. The output is one `Ready` at a time; the caller does all of its
/// work and then calls `advance`. It implements pre-vote (a member that cannot win disturbs nobody) and check-quorum (a
/// leader that reaches no majority steps down), so a partition never leaves two leaders for long.
package struct RaftNode: Sendable {
    /// A member's Raft role in its term.
    package enum Role: String, Sendable {
        case follower
        /// Asks whether an election could be won, without disturbing the term.
        case preCandidate
        case candidate
        case leader
    }

    let settings: RaftSettings
    /// The memberships in the log, in order, each with the index of its entry. It is never empty: the first element is
    /// from the last change that was returned for applying.
    var memberships: [(index: LogIndex, membership: Membership)]
    /// The membership from the latest configuration entry, committed or not (Raft §6).
    package var membership: Membership { self.memberships[self.memberships.count - 1].membership }
    /// This member's current role.
    package internal(set) var role = Role.follower
    /// The newest term it has seen.
    package internal(set) var term: Term
    /// The leader of that term, if known.
    package internal(set) var leader: NodeID?
    var vote: NodeID?
    var log: RaftLog
    var votes: [NodeID: Bool] = [:]
    var progress: [NodeID: Progress] = [:]
    var reads = ReadQueue()
    /// Reads that arrived before the leader has committed an entry of its own term.
    var earlyReads: [ReadQueue.Request] = []
    /// The reads that this member has forwarded to its leader, with the tick of each request.
    var askedReads: [(id: UInt64, askedAt: Int)] = []
    /// The commands that go to the leader with the next `Ready`; `forwardingBytes` is their size.
    var forwarding: [[UInt8]] = []
    var forwardingBytes = 0
    /// Commands of this term that came from others while leadership was being handed over.
    var heldProposals: [[UInt8]] = []
    /// The target of the current leadership transfer, and the tick at which the transfer is abandoned.
    var transfer: (target: NodeID, deadline: Int)?
    /// The index of this leader's first entry.
    var leadershipIndex = LogIndex.zero
    /// The logical clock, in ticks.
    var now = 0
    var electionElapsed = 0
    var heartbeatElapsed = 0
    var electionTimeout: Int
    private var random: SeededGenerator
    var pending = Ready()
    private var persistedHardState: HardState

    /// Creates a member from its persisted state.
    ///
    /// `base` is the entry before the first of `entries`; `appliedIndex` is the last entry that the state machine
    /// applied.
    package init(
        settings: RaftSettings,
        membership: Membership,
        hardState: HardState = HardState(),
        base: (index: LogIndex, term: Term) = (.zero, Term(0)),
        entries: [LogEntry] = [],
        appliedIndex: LogIndex = .zero
    ) throws(RaftError) {
        self.settings = settings
        self.memberships = [(appliedIndex, membership)]
        // The log may hold a later term than the hard state. A vote counts only in the term in which it was cast.
        self.term = max(hardState.term, entries.last?.term ?? base.term)
        self.vote = hardState.term == self.term ? hardState.vote : nil
        self.log = try RaftLog(base: base, entries: entries, appliedIndex: appliedIndex)
        // A membership counts as soon as it is in the log, committed or not (dissertation §4.1).
        for entry in entries where entry.index > appliedIndex {
            if let change = entry.membershipChange { self.memberships.append((entry.index, change.membership)) }
        }
        _ = self.log.commit(to: hardState.commitIndex)
        self.electionTimeout = settings.electionTicks
        // Members with the same seed must still time out at different moments, or they split the vote (Raft §5.2).
        self.random = SeededGenerator(seed: settings.seed ^ settings.id.rawValue)
        self.persistedHardState = hardState
        self.resetElectionTimer()
    }

    /// This member's ID.
    package var id: NodeID { self.settings.id }
    /// The index of the last committed entry.
    package var commitIndex: LogIndex { self.log.commitIndex }
    /// The index of the last entry.
    package var lastIndex: LogIndex { self.log.lastIndex }
    /// True if this member is the leader.
    package var isLeader: Bool { self.role == .leader }

    // MARK: Input

    /// Advances the logical clock by one tick.
    package mutating func tick() {
        self.now += 1
        self.electionElapsed += 1
        self.abandonUnansweredReads()
        switch self.role {
        case .leader:
            self.tickLeader()
        case .follower, .preCandidate, .candidate:
            guard self.electionElapsed >= self.electionTimeout else { return self.repeatBallot() }
            self.campaign()
        }
    }

    /// Starts an election now, if this member may be elected.
    package mutating func campaign() {
        guard self.mayLead, self.role != .leader else { return }
        self.becomePreCandidate()
    }

    /// Proposes a command; a member that does not lead passes it on.
    package mutating func propose(_ data: [UInt8]) -> ProposalOutcome {
        guard self.role == .leader else {
            guard self.leader != nil, self.forwardingBytes < self.settings.uncommittedBytesMax else { return .dropped }
            self.forwardingBytes += data.count
            self.forwarding.append(data)
            return .forwarded
        }
        // During a transfer the log must stop growing, or the target might never catch up (dissertation §3.10). The
        // size limit keeps a leader without a quorum from filling its memory.
        guard self.transfer == nil, self.log.uncommittedBytes < self.settings.uncommittedBytesMax else {
            return .dropped
        }
        let entry = self.appendOwn(.command, data)
        return .appended(term: entry.term, index: entry.index)
    }

    /// Discards the entries up to `index`, which the state machine has stored durably.
    package mutating func compact(through index: LogIndex) {
        self.log.compact(through: index)
    }

    // MARK: Output

    /// Returns the pending work for the caller.
    package mutating func ready() -> Ready {
        let committed = self.log.takeCommitted(bytesMax: self.settings.applyBytesMax)
        for entry in committed where entry.kind == .membership { self.didHandOut(entry) }
        self.releaseHeldProposals()
        self.forward()
        if self.role == .leader {
            self.leaveJointMembership()
            self.replicate()
        }
        var ready = self.pending
        ready.entries = self.log.unstable
        ready.committed = committed
        let state = HardState(term: self.term, vote: self.vote, commitIndex: self.log.commitIndex)
        self.checkInvariants()
        if state != self.persistedHardState { ready.hardState = state }
        // A new commit index alone needs no sync, since a restarted member learns it again (dissertation §3.8).
        ready.mustSync =
            !ready.entries.isEmpty || ready.snapshot != nil || state.term != self.persistedHardState.term
            || state.vote != self.persistedHardState.vote
        self.pending = Ready()
        return ready
    }

    /// Reports that the caller has done all work in `ready`, and that what it had to persist is durable.
    package mutating func advance(_ ready: Ready) {
        if let state = ready.hardState { self.persistedHardState = state }
        // Entries that a new leader has replaced since `ready` was made say nothing about the present log.
        guard let last = ready.entries.last, self.log.term(at: last.index) == last.term else { return }
        self.log.didPersist(through: last.index)
        // The leader writes in parallel with its followers, so it counts towards a quorum only now (dissertation
        // §10.2.1).
        if self.role == .leader { self.didAdvance(self.id, to: last.index) }
    }

    /// Traps if the state is inconsistent with itself or with the disk, before it can reach the disk or a peer.
    private func checkInvariants() {
        self.log.checkInvariants()
        let persisted = self.persistedHardState
        precondition(self.term >= persisted.term, "term \(self.term) after term \(persisted.term)")
        if self.term == persisted.term, let vote = persisted.vote {
            precondition(self.vote == vote, "vote for \(self.vote, default: "nobody") after one for \(vote)")
        }
        precondition(
            self.isLeader == (self.leader == self.id),
            "\(self.role) \(self.id) takes \(self.leader, default: "nobody") for the leader"
        )
        let changed = self.memberships[self.memberships.count - 1].index
        precondition(changed <= self.lastIndex, "membership from entry \(changed), the log ends at \(self.lastIndex)")
    }

    // MARK: For the roles

    /// Traps unless this member has the given role.
    func require(_ role: Role, in function: StaticString = #function) {
        precondition(self.role == role, "\(function) is for a \(role), not a \(self.role)")
    }

    /// Adds an entry to the log as its leader.
    @discardableResult
    mutating func appendOwn(_ kind: LogEntry.Kind, _ data: [UInt8]) -> LogEntry {
        self.require(.leader)
        let entry = LogEntry(term: self.term, index: self.log.lastIndex.next, kind: kind, data: data)
        self.log.append(entry)
        if kind == .membership { self.adoptMembership(of: CollectionOfOne(entry)) }
        return entry
    }

    private mutating func forward() {
        guard !self.forwarding.isEmpty, let leader = self.leader, leader != self.id else { return }
        self.send(.proposal(self.forwarding), to: leader)
        self.forwarding = []
        self.forwardingBytes = 0
    }

    /// Queues a message. A leader's messages need not wait for its disk once its term is persisted. A sole voter that
    /// has just elected itself has not written its term yet; if a crash lost it, that term could get a second leader.
    /// Forwarded commands need not wait either, because they promise nothing.
    mutating func send(_ body: RaftMessage.Body, to peer: NodeID, term: Term? = nil) {
        precondition(peer != self.id, "\(self.role) \(peer) sends to itself")
        let message = RaftMessage(from: self.id, to: peer, term: term ?? self.term, body: body)
        let isForwarded = if case .proposal = body { true } else { false }
        if self.role == .leader || isForwarded, self.persistedHardState.term == self.term {
            self.pending.earlyMessages.append(message)
        } else {
            self.pending.messages.append(message)
        }
    }

    mutating func resetElectionTimer() {
        self.electionElapsed = 0
        // Half the timeout is enough jitter: members do not tick in step, and a pre-vote comes first and is repeated
        // soon. So writes resume within one and a half election timeouts after a leader fails.
        let spread = UInt64(max(1, self.settings.electionTicks / 2))
        self.electionTimeout = self.settings.electionTicks + Int(self.random.next() % spread)
    }
}
