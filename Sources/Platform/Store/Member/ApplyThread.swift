internal import Logging
internal import MVCC
internal import Raft
internal import Storage

/// Owns the applied state: the only writer of the state file and the only source of watch events.
///
/// It applies committed entries in batches, with one commit of the state file each. It then notifies the watchers and
/// answers the requests, in this order, so that a client with an answer sees its effect everywhere. Between batches it
/// removes compacted records, revokes expired leases, and checkpoints the state and the leases.
final class ApplyThread {
    /// A work item for the apply thread.
    enum Item: Sendable {
        case apply([LogThread.Committed])
        /// Calls the closure with the leases once all earlier items are applied.
        case inspectLeases(@Sendable (LeaseTable) -> Void)
        /// Answers once the garbage of a compaction up to a revision is removed.
        case awaitSweep(through: Int64, PendingAnswer<Void>)
        /// Answers reads that must see all that was applied before.
        case answer([PendingAnswer<Void>])
        /// Durably replaces the state with another member's snapshot, and reports its member records.
        case install(path: String, (index: LogIndex, term: Term), Mailbox<Result<[MemberRecord], StoreError>>)
        /// The checkpoint under way is durable, or failed.
        case checkpointed(StoreError?)
        /// Takes a checkpoint, so that the log can release the segments before it.
        case makeRoom
        /// Ends the member, because a reader has found the whole state unreadable.
        case fail(StoreError)
        case stop

        /// True if the item must wait for all earlier ones. An installed snapshot already includes them.
        fileprivate var hasPlace: Bool {
            switch self {
            case .apply, .inspectLeases, .awaitSweep, .answer: true
            case .install, .checkpointed, .makeRoom, .fail, .stop: false
            }
        }
    }

    /// The apply thread's dependencies.
    struct Context {
        let id: NodeID
        let state: StateFile
        let inbox: Mailbox<Item>
        let log: Mailbox<LogThread.Item>
        let hub: WatchHub
        let clocks: LeaseClocks
        let auth: AuthState
        let memberTable: MemberTable
        let peers: any PeerOutbox
        let numbers: ProposalNumbers
        let spaceAlarm: SpaceAlarm
        let status: MemberStatus
        let threads: any StoreThreads
        let quotaBytes: Int
        let checkpointBytes: Int
        let stateWrittenBytes: Int
        /// See `MemberDependencies`.
        let checkRoom: @Sendable () throws(StorageError) -> Void
        let logger: Logger
    }

    /// The maximum number of entries per commit of the state file.
    private static let groupMax = 2_000
    /// The number of records that compaction scans between two batches.
    static let sweepMax = 500
    /// The retry interval for writes that failed on a full disk.
    private static let retryInterval = Duration.milliseconds(500)

    let context: Context
    var leases: LeaseTable
    var alarms: AlarmSet
    var sweep: Compaction?
    var sweptRevision: Int64
    var sweepWaits: [(revision: Int64, answer: PendingAnswer<Void>)] = []
    let checkpoints: Checkpointer
    /// The term for which this member has started the lease clocks.
    var clocksTerm: Term?
    /// True if work may be due before the thread's current wait ends.
    var mustLook = false
    /// An error that occurred while another thread did this one's work.
    private var failure: StoreError?
    /// The items waiting for disk space, and those queued after them.
    private var backlog: [Item] = []
    /// True if the last write found the disk full.
    var isStalled = false {
        didSet { if oldValue != self.isStalled { self.didStall() } }
    }
    /// The position of the entry being applied within its batch.
    var entryUnderWay = 0
    var applied: (index: LogIndex, term: Term)

    init(_ context: Context) throws(StorageError) {
        self.context = context
        let view = try context.state.view()
        do throws(MVCCError) {
            self.leases = try view.leases()
            self.alarms = try view.alarms()
        } catch {
            throw StorageError(.corrupt, "\(context.state.path): leases or alarms can not be read: \(error.message)")
        }
        self.applied = view.numbers.applied
        self.sweptRevision = view.numbers.sweptRevision
        self.checkpoints = try Checkpointer(
            state: context.state,
            inbox: context.inbox,
            threads: context.threads,
            writtenBytesMax: context.stateWrittenBytes
        )
        if view.numbers.sweptRevision < view.compactRevision {
            self.sweep = Compaction(from: view.numbers.sweptRevision, to: view.compactRevision)
        }
        self.startLeaseClocks()
        context.status.update(self.alarms)
        context.status.update(downgrade: try view.downgrade())
        self.noteApplied()
    }

    /// Applies entries on the calling thread instead of the apply thread, for batches so small that waking a thread
    /// would be most of the work. Returns false, and does nothing, unless the apply thread is idle.
    func applyInPlace(_ committed: [LogThread.Committed]) -> Bool {
        guard self.context.inbox.borrow() else { return false }
        guard self.backlog.isEmpty else {
            self.context.inbox.giveBack(isCalled: false)
            return false
        }
        do throws(StoreError) {
            _ = try self.step([.apply(committed)])
        } catch {
            // Only the apply thread ends the member, so it is woken below to find this.
            self.failure = error
        }
        let hasMore = self.mustLook || self.sweep != nil || self.isStalled
        self.context.inbox.giveBack(isCalled: hasMore || self.failure != nil)
        return true
    }

    /// Works until it is told to stop, or until the state can not be written.
    func run(finished: @Sendable () -> Void) {
        defer { finished() }
        while self.turn(timeout: self.waitTimeout) {}
    }

    /// Handles what came in, or what is due after `timeout` if nothing did. Returns false once it has ended.
    func turn(timeout: Duration?) -> Bool {
        self.mustLook = false
        do throws(StoreError) {
            if let items = self.context.inbox.takeAll(timeout: timeout) {
                if let failure = self.failure { throw failure }
                if try self.step(items) { return true }
            }
            // A final checkpoint leaves nothing to replay at the next start. On a full disk it is skipped.
            do throws(StoreError) {
                try self.checkpoints.takeNow()
            } catch {
                guard error.isFullDisk else { throw error }
            }
            self.end(StoreError(.stopped, EtcdText.stopped))
        } catch {
            self.context.logger.critical("apply loop failed", metadata: ["error": "\(error)"])
            self.end(error)
        }
        return false
    }

    /// Handles the items and does some maintenance. Returns false once it is told to stop.
    private func step(_ items: [Item]) throws(StoreError) -> Bool {
        var mustStop = false
        let waiting = self.backlog.isEmpty ? items : self.backlog + items
        self.backlog = []
        for item in waiting {
            // Nothing may overtake entries that wait for disk space: later entries build on them, and reads must see
            // them.
            if item.hasPlace, !self.backlog.isEmpty {
                self.backlog.append(item)
            } else {
                mustStop = try self.handle(item) || mustStop
            }
        }
        if mustStop { return false }
        if try self.sweepSome(), self.backlog.isEmpty { self.isStalled = false }
        self.answerSweepWaits()
        self.revokeLapsed()
        self.checkpointLeases()
        try self.checkpoints.takeIfDue(after: self.context.checkpointBytes)
        return true
    }

    /// The timeout of the thread's wait for work.
    var waitTimeout: Duration? {
        if self.isStalled { return Self.retryInterval }
        if self.sweep != nil { return .zero }
        return self.leaseTerm == nil ? nil : self.context.clocks.untilNextDeadline()
    }

    private func didStall() {
        self.context.status.update(isStateStalled: self.isStalled)
        if self.isStalled {
            self.context.logger.error("no space left for the database: writes are blocked")
        } else {
            self.context.logger.notice("database writes resumed")
        }
    }

    private func end(_ error: StoreError) {
        self.context.status.fail(error)
        self.context.log.put(.stop)
        self.context.inbox.close()
        for wait in self.sweepWaits { wait.answer.respond(.failure(error)) }
        for item in self.backlog + (self.context.inbox.takeAll(timeout: .zero) ?? []) {
            switch item {
            case .apply(let committed): for item in committed { item.fail(error) }
            case .answer(let reads): for read in reads { read.respond(.failure(error)) }
            case .install(_, _, let done): done.put(.failure(error))
            case .awaitSweep(_, let answer): answer.respond(.failure(error))
            case .inspectLeases, .checkpointed, .makeRoom, .fail, .stop: break
            }
        }
        self.context.hub.end(error)
    }

    private func handle(_ item: Item) throws(StoreError) -> Bool {
        switch item {
        case .apply(let committed):
            // Writes to a deleted file succeed, but are gone at the next start.
            if self.context.state.isRemoved { throw StoreError.deleted(file: self.context.state.path) }
            var rest = committed[...]
            while !rest.isEmpty {
                guard let count = try self.apply(rest.prefix(Self.groupMax)), count > 0 else {
                    self.backlog = [.apply(Array(rest))]
                    break
                }
                rest = rest.dropFirst(count)
            }
        case .inspectLeases(let body):
            body(self.leases)
        case .awaitSweep(let revision, let answer):
            self.sweepWaits.append((revision, answer))
        case .answer(let reads):
            for read in reads { read.respond(.success(())) }
        case .install(let path, let last, let done):
            try self.install(path, through: last, done)
        case .checkpointed(let failure):
            guard let failure else {
                // Only now may the log drop its entries: a power cut takes the state back to its last durable
                // checkpoint.
                self.context.log.put(.release(self.checkpoints.didPersist()))
                break
            }
            guard failure.isFullDisk else { throw failure }
            self.checkpoints.didFail()
        case .makeRoom:
            try self.checkpoints.makeRoom(through: self.applied.index)
        case .fail(let failure):
            throw failure
        case .stop:
            return true
        }
        return false
    }
}
