/// Linearizable reads that wait until a quorum confirms that this leader still leads (Raft dissertation §6.4).
///
/// Confirmation goes in rounds of heartbeats. Reads that arrive while a round is under way share the next one, which
/// starts when the present one is confirmed: however many reads there are, there is one round per round trip.
struct ReadQueue: Sendable {
    /// A read, with the ID that the requesting member gave it.
    struct Request: Sendable {
        var id: UInt64
        /// The requesting member; nil for this one.
        var origin: NodeID?
    }

    /// A read that may be served from `index` on.
    struct Confirmed: Sendable {
        var request: Request
        var index: LogIndex
    }

    /// The reads that the current round confirms.
    private var current: [Confirmed] = []
    /// The reads that wait for the next round.
    private var next: [Confirmed] = []
    /// The newest round that each peer has confirmed.
    private var confirmed: [NodeID: UInt64] = [:]
    /// The present round, 0 before the first.
    private(set) var round: UInt64 = 0
    private var isUnderway = false

    var count: Int { self.current.count + self.next.count }

    /// Adds a read at the commit index `index`. Returns true if the caller must start a round for it.
    mutating func add(_ request: Request, index: LogIndex) -> Bool {
        // The round under way began before this read, so a new leader may have been elected in between.
        self.next.append(Confirmed(request: request, index: index))
        return !self.isUnderway
    }

    /// Starts a round for the reads that wait.
    mutating func startRound() {
        precondition(!self.isUnderway, "round \(self.round) is under way with \(self.current.count) reads")
        self.isUnderway = true
        self.round += 1
        self.current = self.next
        self.next = []
    }

    /// Records a peer's confirmation, ignoring one for a round that has not begun.
    mutating func confirm(round: UInt64, by peer: NodeID) {
        guard round <= self.round else { return }
        self.confirmed[peer] = max(self.confirmed[peer] ?? 0, round)
    }

    /// Removes and returns the reads that a quorum has confirmed. `isNextDue` is true if others need a new round.
    mutating func takeConfirmed(self id: NodeID, in membership: Membership) -> (reads: [Confirmed], isNextDue: Bool) {
        guard self.isUnderway else { return ([], !self.next.isEmpty) }
        let confirmed = self.confirmed
        // The leader confirms every round itself, but that counts only while it is a voter.
        let reached = membership.quorumValue { $0 == id ? UInt64.max : confirmed[$0] ?? 0 }
        guard reached >= self.round else { return ([], false) }
        self.isUnderway = false
        defer { self.current = [] }
        return (self.current, !self.next.isEmpty)
    }

    /// Gives up all waiting reads.
    mutating func abandonAll() -> [Request] {
        defer { self = ReadQueue() }
        return (self.current + self.next).map(\.request)
    }
}
