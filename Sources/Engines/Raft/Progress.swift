internal import DequeModule

/// A follower's replication progress, as the leader tracks it.
struct Progress: Sendable {
    /// The replication mode.
    enum Mode: Hashable, Sendable {
        /// The leader sends one message at a time until it finds the index up to which the logs match.
        case probing(isPaused: Bool)
        /// The leader sends messages without waiting for responses.
        case replicating
        /// Waiting for a snapshot that ends at this entry (nil: not sent yet) to arrive, or to be reported lost.
        case snapshot(SnapshotEnd?)
    }

    /// The last entry that a snapshot contains.
    struct SnapshotEnd: Hashable, Sendable {
        var index: LogIndex
        var term: Term
    }

    private struct Message: Sendable {
        var lastIndex: LogIndex
        var weight: Int
    }

    private(set) var mode = Mode.probing(isPaused: false)
    private(set) var matchIndex = LogIndex.zero
    private(set) var nextIndex: LogIndex
    /// The commit index that was last sent to the follower.
    var toldCommitIndex = LogIndex.zero
    /// The tick at which the follower was last heard from.
    private(set) var heardAt: Int
    /// True if the follower has ever responded to this leader.
    private(set) var hasAnswered = false
    private var inFlight: Deque<Message> = []
    private var inFlightWeight = 0

    init(nextIndex: LogIndex, matchIndex: LogIndex = .zero, now: Int) {
        self.nextIndex = nextIndex
        self.matchIndex = matchIndex
        self.heardAt = now
    }

    func mayReceive(_ settings: RaftSettings) -> Bool {
        switch self.mode {
        case .probing(let isPaused): !isPaused
        case .replicating: !self.isFull(settings)
        case .snapshot: false
        }
    }

    private func isFull(_ settings: RaftSettings) -> Bool {
        self.inFlight.count >= settings.inFlightMax || self.inFlightWeight >= settings.inFlightBytesMax
    }

    mutating func didSend(_ entries: [LogEntry]) {
        precondition(self.matchIndex < self.nextIndex, "sent from \(self.nextIndex), but \(self.matchIndex) match")
        switch self.mode {
        case .probing:
            self.mode = .probing(isPaused: true)
        case .replicating:
            guard let last = entries.last else { return }
            // Pipelining: the next message assumes that this one arrives (dissertation §10.2.2).
            self.nextIndex = last.index.next
            let message = Message(lastIndex: last.index, weight: entries.reduce(0) { $0 + $1.weight })
            self.inFlight.append(message)
            self.inFlightWeight += message.weight
        case .snapshot:
            break
        }
    }

    /// Handles an accepted append. Returns false if the match index did not advance.
    mutating func didAccept(_ index: LogIndex) -> Bool {
        while let first = self.inFlight.first, first.lastIndex <= index { self.forgetFirst() }
        let hasAdvanced = index > self.matchIndex
        // Responses can be reordered or repeated, so neither index moves back.
        self.matchIndex = max(self.matchIndex, index)
        self.nextIndex = max(self.nextIndex, index.next)
        switch self.mode {
        case .probing:
            self.startReplicating()
        case .snapshot(let pending):
            // A late answer to an earlier append does not show that the snapshot has arrived.
            if let pending, self.matchIndex >= pending.index { self.startReplicating() }
        case .replicating:
            break
        }
        return hasAdvanced
    }

    /// Handles a rejected append, ignoring responses to outdated messages.
    mutating func didReject(previousIndex: LogIndex, hintIndex: LogIndex) {
        switch self.mode {
        case .replicating:
            // The follower has since accepted that entry, so the rejection was overtaken.
            guard previousIndex > self.matchIndex else { return }
            self.startProbing()
        case .probing:
            // The answer to an earlier probe would undo the progress of the search.
            guard self.nextIndex.previous == previousIndex else { return }
            // The hint skips many entries in one round trip, where the paper goes back by one (Raft §5.3).
            let next = max(self.matchIndex.next, min(previousIndex, hintIndex.next))
            self.startProbing()
            self.nextIndex = next
        case .snapshot:
            break
        }
    }

    /// Handles any response. It shows that messages arrive again, so one more may be sent.
    mutating func didHear(now: Int, _ settings: RaftSettings) {
        self.heardAt = now
        self.hasAnswered = true
        switch self.mode {
        case .probing: self.mode = .probing(isPaused: false)
        // If all messages in flight were lost, no acknowledgement would ever make room for another.
        case .replicating: if self.isFull(settings) { self.forgetFirst() }
        case .snapshot: break
        }
    }

    mutating func waitForSnapshot(_ end: SnapshotEnd?) {
        self.mode = .snapshot(end)
        self.forgetAll()
    }

    /// Starts probing for the follower's match index, because messages may have been lost.
    ///
    /// If `isPaused` is true, nothing is sent until the follower responds again.
    mutating func startProbing(isPaused: Bool = false) {
        self.mode = .probing(isPaused: isPaused)
        // The message with the commit index may be among the lost ones.
        self.toldCommitIndex = .zero
        self.nextIndex = self.matchIndex.next
        self.forgetAll()
    }

    /// The snapshot arrived. If the member loses it before it is installed, probing finds that out.
    mutating func didDeliverSnapshot() {
        guard case .snapshot(let end?) = self.mode else { return }
        self.startProbing()
        self.nextIndex = max(self.nextIndex, end.index.next)
    }

    private mutating func startReplicating() {
        self.mode = .replicating
        self.nextIndex = self.matchIndex.next
        self.forgetAll()
    }

    private mutating func forgetFirst() {
        guard let first = self.inFlight.popFirst() else { return }
        self.inFlightWeight -= first.weight
        precondition(
            self.inFlight.isEmpty == (self.inFlightWeight == 0),
            "\(self.inFlight.count) messages in flight weigh \(self.inFlightWeight)"
        )
    }

    private mutating func forgetAll() {
        self.inFlight = []
        self.inFlightWeight = 0
    }
}
