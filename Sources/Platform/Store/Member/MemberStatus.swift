internal import MVCC
internal import Raft
internal import Synchronization

/// The member's status, readable from any thread.
final class MemberStatus: Sendable {
    /// The status values that requests read.
    struct Values: Sendable {
        var term = Term(0)
        var commitIndex = LogIndex.zero
        var appliedIndex = LogIndex.zero
        /// The term of the last entry that is applied.
        var appliedTerm = Term(0)
        var role = RaftNode.Role.follower
        /// The leader of this term, if known.
        var leader: NodeID?
        /// True if the member is the leader and the only voter.
        var isSole = false
        var isLearner = false
        /// The number of leader changes seen.
        var leaderChanges = 0
        /// The fatal error that stopped the member.
        var failure: StoreError?
        /// True if the state has reached its quota.
        var isFull = false
        /// True if a full disk stalls writes to the log, or to the state. Nothing is written until there is space.
        var isLogStalled = false
        var isStateStalled = false
        /// True if a NOSPACE alarm is active: some member's state is full.
        var hasSpaceAlarm = false
        /// True if a CORRUPT alarm is active: members' states differ.
        var isCorrupt = false

        var isDiskFull: Bool { self.isLogStalled || self.isStateStalled }
        var isLeader: Bool { self.role == .leader }

        /// The error with which a command is currently rejected, if any.
        func rejection(of command: Command) -> StoreError? {
            if let failure = self.failure { return failure }
            if self.isDiskFull { return StoreError(MVCCError(.noSpace, "the disk is full")) }
            if self.isCorrupt, command.concernsKeyspace {
                return StoreError(MVCCError(.corruptCluster, "states differ"))
            }
            guard self.isFull || self.hasSpaceAlarm, command.addsData else { return nil }
            return StoreError(MVCCError(.noSpace, "database space exceeded"))
        }

        /// True if every acknowledged write is applied here. That holds for a sole member once it has applied an entry
        /// of its own term, and with it all earlier ones.
        var seesEverything: Bool { self.isSole && self.appliedTerm == self.term }
    }

    /// Rarely read status, kept apart from the values that every request reads.
    private struct Notes {
        var alarms = AlarmSet()
        var downgrade: String?
    }

    private let values = Mutex(Values())
    private let notes = Mutex(Notes())
    /// The member's metrics.
    let metrics = StoreMetrics()
    /// The has-leader flag, for requests that require a leader.
    let leaderPresence = LeaderPresence()

    var now: Values { self.values.withLock { $0 } }
    /// The alarms that are raised, of whatever member.
    var alarms: AlarmSet { self.notes.withLock { $0.alarms } }
    /// The target version of a downgrade in progress, if any.
    var downgrade: String? { self.notes.withLock { $0.downgrade } }

    // These read single values for hot paths, without copying all of `Values`.
    var term: Term { self.values.withLock { $0.term } }
    var failure: StoreError? { self.values.withLock { $0.failure } }
    var isFull: Bool { self.values.withLock { $0.isFull } }
    var isDiskFull: Bool { self.values.withLock { $0.isDiskFull } }

    /// True if the member is the leader in that term.
    func leads(in term: Term) -> Bool { self.values.withLock { $0.isLeader && $0.term == term } }

    /// The error with which a command is currently rejected, if any.
    func rejection(of command: Command) -> StoreError? { self.values.withLock { $0.rejection(of: command) } }

    /// Updates the values that come from the Raft node, and returns the leader of before.
    func update(_ node: RaftNode) -> NodeID? {
        let id = node.id
        self.leaderPresence.update(hasLeader: node.leader != nil)
        return self.values.withLock { values in
            precondition(node.term >= values.term, "term \(node.term) after term \(values.term)")
            precondition(node.commitIndex >= values.commitIndex, "commit \(node.commitIndex) after a later one")
            values.term = node.term
            values.commitIndex = node.commitIndex
            values.role = node.role
            values.isSole = node.isLeader && node.membership.voters == [id]
            values.isLearner = node.membership.learners.contains(id)
            if node.leader != nil, node.leader != values.leader { values.leaderChanges += 1 }
            return exchange(&values.leader, with: node.leader)
        }
    }

    func update(appliedIndex: LogIndex, appliedTerm: Term, isFull: Bool) {
        self.values.withLock { values in
            values.appliedTerm = appliedTerm
            values.appliedIndex = appliedIndex
            values.isFull = isFull
        }
    }

    func update(isLogStalled: Bool) { self.values.withLock { $0.isLogStalled = isLogStalled } }

    func update(isStateStalled: Bool) { self.values.withLock { $0.isStateStalled = isStateStalled } }

    func update(_ alarms: AlarmSet) {
        self.notes.withLock { $0.alarms = alarms }
        self.values.withLock { values in
            values.hasSpaceAlarm = alarms.contains(.noSpace)
            values.isCorrupt = alarms.contains(.corrupt)
        }
    }

    func update(downgrade: String?) {
        self.notes.withLock { $0.downgrade = downgrade }
    }

    func fail(_ error: StoreError) {
        self.values.withLock { $0.failure = $0.failure ?? error }
    }
}
