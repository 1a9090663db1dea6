internal import Logging
internal import MVCC
internal import Raft
internal import Storage
internal import Synchronization

/// Owns Raft and the log on disk. Proposals that arrive while the disk syncs are written as the next group, so that
/// all that wait share one `fdatasync`. Committed entries go to the thread that applies them.
///
/// `run` is nothing but one `turn` after another, so that a simulation can take its place.
final class LogThread {
    /// A work item for the log thread.
    enum Item: Sendable {
        case propose(Proposal)
        case read(id: UInt64, PendingAnswer<Void>)
        /// A message from a peer. A snapshot's data is the path of its file.
        case receive(RaftMessage)
        /// Messages to the peer are lost.
        case unreachable(NodeID)
        /// A peer reports that this member was removed from the cluster.
        case removed
        case changeMembership(MembershipRequest)
        case transferLeadership(to: NodeID, PendingAnswer<Void>)
        case snapshotMade(for: NodeID, StateCopy?)
        /// The result of sending a snapshot to a peer.
        case snapshotSent(to: NodeID, succeeded: Bool)
        /// The state is durable through this index, so the log up to it can be released.
        case release(LogIndex)
        case stop
    }

    /// The log thread's dependencies.
    struct Context {
        let inbox: Mailbox<Item>
        let outbox: Mailbox<ApplyThread.Item>
        let peers: any PeerOutbox
        let snapshots: SnapshotFiles
        let status: MemberStatus
        let memberTable: MemberTable
        let threads: any StoreThreads
        let clock: any MonotonicClock
        let tick: Duration
        /// A sole member's log keeps no entries in memory; with peers it keeps these for slow ones.
        let entriesKeptForPeers: Int
        let electionTicks: Int
        /// The timeout for proposals and reads.
        let requestTimeout: Duration
        let logger: Logger
    }

    /// The largest batch that is applied in place: about as many entries as take the time of waking a thread.
    static let inPlaceMax = 32
    /// The retry interval for writes that failed on a full disk.
    static let retryInterval = Duration.milliseconds(500)

    let context: Context
    /// Applies entries on this thread if the apply thread is idle; nil if that is not allowed.
    var applyInPlace: (([Committed]) -> Bool)?
    var node: RaftNode
    let log: WriteAheadLog
    var waiting = WaitingProposals()
    var reads = WaitingReads()
    var membershipChanges: MembershipChanges
    var transfer: (target: NodeID, answer: PendingAnswer<Void>, deadline: Duration)?
    var nextTick: Duration
    var hasStopped = false
    /// The `Ready` waiting for disk space, and its retry time. Until it is written nothing else is done, as if the disk
    /// were slow.
    var unwritten: (ready: Ready, retryAt: Duration)?
    var handedOut: LogIndex
    /// The deadline for the requests that are being handled.
    var deadline = Duration.zero

    init(
        node: RaftNode,
        log: WriteAheadLog,
        appliedIndex: LogIndex,
        membershipChanges: MembershipChanges,
        context: Context
    ) {
        self.node = node
        self.log = log
        self.handedOut = appliedIndex
        self.membershipChanges = membershipChanges
        self.context = context
        self.nextTick = context.clock.now() + context.tick
    }

    /// Works until it is told to stop, or until the disk fails: then nothing is accepted any more.
    func run() {
        guard self.begin() else { return }
        while self.turn(timeout: self.untilNextTick) {}
    }

    /// Does the work that precedes the first item. Returns false if the thread cannot go on.
    func begin() -> Bool {
        self.attempt {
            if self.isAlone { self.node.campaign() }
            try self.step([])
        }
    }

    /// Handles what came in, or what is due after `timeout` if nothing did. Returns false once it has ended.
    func turn(timeout: Duration?) -> Bool {
        self.attempt {
            guard let items = self.context.inbox.takeAll(timeout: timeout) else {
                self.hasStopped = true
                return
            }
            try self.step(items)
        }
    }

    private func attempt(_ body: () throws -> Void) -> Bool {
        do {
            try body()
            guard self.hasStopped else { return true }
            self.finish(StoreError(.stopped, EtcdText.stopped))
        } catch let error as StoreError {
            let message: Logger.Message = error.isOfRemovedMember ? "member was removed" : "WAL failed"
            self.context.logger.critical(message, metadata: ["error": "\(error)"])
            self.finish(error)
        } catch {
            self.context.logger.critical("WAL failed", metadata: ["error": "\(error)"])
            let failure = StoreError(storage: error)
            self.finish(StoreError(failure.code, "the WAL failed", cause: error))
        }
        return false
    }

    /// Handles what came in and does all that follows from it.
    private func step(_ items: [Item]) throws {
        self.deadline = self.context.clock.now() + self.context.requestTimeout
        for item in items { try self.handle(item) }
        self.tickIfDue()
        try self.work()
    }

    /// Stops accepting items and fails all waiting requests.
    func finish(_ error: StoreError) {
        self.context.status.fail(error)
        self.context.inbox.close()
        for item in self.context.inbox.takeAll(timeout: .zero) ?? [] {
            switch item {
            case .propose(let proposal): proposal.respond(.failure(error))
            case .read(_, let answer), .transferLeadership(_, let answer): answer.respond(.failure(error))
            case .changeMembership(let request): request.answer.respond(.failure(error))
            case .receive, .unreachable, .removed, .snapshotMade, .snapshotSent, .release, .stop: break
            }
        }
        for proposal in self.waiting.takeAll() { proposal.respond(.failure(error)) }
        for answer in self.reads.takeAll() { answer.respond(.failure(error)) }
        self.membershipChanges.end(error)
        self.transfer?.answer.respond(.failure(error))
        self.context.outbox.put(.stop)
    }
}
