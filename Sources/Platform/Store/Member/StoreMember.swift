internal import Core
package import Logging
internal import MVCC
internal import Raft
internal import Storage
internal import Synchronization

/// A member of the store in this process: Raft, its log, the applied state and the watchers.
///
/// Writes go through the log and are answered once they are durable and applied. Reads look at the state file from the
/// caller's thread, beside the writer; the file is mapped, so they block only where a page has to come from the disk.
/// A sole member answers a write only after it is applied, which makes every later read linearizable.
package final class StoreMember: Sendable {
    /// The member's ID, chosen when its data directory was created.
    package let memberID: UInt64
    /// The ID of the member's cluster.
    package let clusterID: UInt64

    let state: StateFile
    let hub: WatchHub
    let clocks: LeaseClocks
    let auth: AuthState
    let status: MemberStatus
    let applyInbox: Mailbox<ApplyThread.Item>
    let logInbox: Mailbox<LogThread.Item>
    let memberTable: MemberTable
    let snapshots: SnapshotFiles
    let network: PeerNetwork?
    let numbers: ProposalNumbers
    let spaceAlarm: SpaceAlarm
    /// True if `makeRoom` has found the store full since `reclaimSpace` last looked. A refused write can end an alarm
    /// between two of its looks.
    let wasFull = Atomic(false)
    let quotaBytes: Int
    let epochClock: any EpochClock
    let token: String
    let logger: Logger
    private let waitingWritesMax: Int
    private let end: EndSignal

    /// Opens the member in its directory, or makes a new one there, and brings the state up to date with the log.
    ///
    /// Refuses to start on a log or state that is damaged, or on a directory that has lost a part. The error then
    /// `isOfDamagedStore`, and names the file and the offset. Waits for room if the disk is full.
    package static func open(
        _ configuration: StoreMemberConfiguration,
        logger: Logger
    ) async throws -> StoreMember {
        let findings = try await Self.findings(configuration, logger)
        let member = try await Self.openOnceThereIsRoom(configuration, findings: findings, logger: logger)
        // A member with peers cannot wait for a leader here, because the peer port is not served yet.
        if configuration.cluster == nil { try await member.waitUntilLeading() }
        return member
    }

    private static func openOnceThereIsRoom(
        _ configuration: StoreMemberConfiguration,
        findings: ClusterDirectory.Findings?,
        logger: Logger
    ) async throws -> StoreMember {
        var isWaiting = false
        while true {
            do {
                return try StoreMember(configuration, findings, logger: logger)
            } catch let error as StoreError where error.isFullDisk {
                if !isWaiting {
                    logger.error("waiting for disk space to start the store", metadata: ["error": "\(error)"])
                }
                isWaiting = true
                try await SystemWallClock().sleep(for: .seconds(1))
            }
        }
    }

    /// Returns once this sole member leads and the whole log is applied. It has no timeout, so it outlasts a busy
    /// machine or a full disk. Unlike a write, it is not blocked by alarms.
    private func waitUntilLeading() async throws {
        while true {
            do {
                return try await self.linearize()
            } catch let error as StoreError where error.code == .unavailable {
                try Task.checkCancellation()
                guard self.status.isDiskFull || self.status.now.isSole else { throw self.loneliness(error) }
            }
        }
    }

    /// Adds advice to the error if the member has peers but no cluster configuration.
    private func loneliness(_ error: StoreError) -> StoreError {
        let count = self.memberTable.members.count
        guard count > 1 else { return error }
        var explained = StoreError(.unavailable, "this is one of \(count) members, but was started alone")
        explained.advice = "name them with --initial-cluster, or go on without them by --force-new-cluster"
        return explained
    }

    /// Determines the member's identity, if its data directory has none yet.
    private static func findings(
        _ configuration: StoreMemberConfiguration,
        _ logger: Logger
    ) async throws -> ClusterDirectory.Findings? {
        guard let cluster = configuration.cluster else { return nil }
        do {
            let directory = try PosixDisk(path: configuration.dataDirectory)
            guard try !MemberIdentity.isThere(in: directory) else { return nil }
        } catch {
            throw StoreError(storage: error)
        }
        return try await ClusterDirectory(configuration: cluster, logger: logger).find()
    }

    /// Opens the member in a directory with the usual settings.
    package static func open(dataDirectory: String, logger: Logger) async throws -> StoreMember {
        try await self.open(StoreMemberConfiguration(dataDirectory: dataDirectory), logger: logger)
    }

    private convenience init(
        _ configuration: StoreMemberConfiguration,
        _ findings: ClusterDirectory.Findings?,
        logger: Logger
    ) throws {
        do {
            let opened = try OpenedMember(configuration, findings, logger: logger)
            try opened.start()
            self.init(opened, configuration, logger: logger)
        } catch {
            throw RecoveryAdvice(configuration: configuration).explaining(error)
        }
    }

    /// Wraps an opened member whose threads the caller runs.
    init(_ opened: OpenedMember, _ configuration: StoreMemberConfiguration, logger: Logger) {
        self.memberID = opened.identity.member
        self.clusterID = opened.identity.cluster
        self.state = opened.state
        self.hub = opened.hub
        self.clocks = opened.clocks
        self.auth = opened.auth
        self.status = opened.status
        self.applyInbox = opened.applyInbox
        self.logInbox = opened.logInbox
        self.end = opened.end
        self.memberTable = opened.memberTable
        self.snapshots = opened.snapshots
        self.network = opened.network
        self.numbers = opened.numbers
        self.spaceAlarm = opened.spaceAlarm
        self.quotaBytes = configuration.quotaBytes
        self.epochClock = configuration.epochClock
        self.token = configuration.cluster?.token ?? ""
        self.logger = logger
        self.waitingWritesMax = configuration.waitingWritesMax
    }

    deinit {
        self.logInbox.put(.stop)
    }

    /// Stops accepting writes, ends all watches and closes the files; returns when all is on disk.
    package func shutdown() async {
        self.logInbox.put(.stop)
        await self.end.wait()
    }

    /// The active alarms, plus this member's local ones while they apply: `NOSPACE` while its disk is full, and
    /// `CORRUPT` while some of its present values are damaged, which does not block writes.
    var alarms: [Alarm] {
        var alarms = self.status.alarms
        if self.status.isDiskFull { _ = alarms.apply(.activate(Alarm(.noSpace, of: self.memberID))) }
        if !self.state.damagedKeys().isEmpty { _ = alarms.apply(.activate(Alarm(.corrupt, of: self.memberID))) }
        return alarms.all
    }

    /// The keys whose present value this member has found damaged, sorted. Writing or deleting a key repairs it.
    package var damagedKeys: [String] { self.state.damagedKeys().map { String(decoding: $0, as: UTF8.self) } }

    /// Waits until the member stops, as after a disk failure or its removal from the cluster, and throws the reason.
    package func waitForEnd() async throws {
        await self.end.waitUnlessCancelled()
        try Task.checkCancellation()
        if let failure = self.status.failure { throw failure }
    }

    /// Proposes a command unchanged and returns the result of applying it. Throws if it was refused.
    /// - Parameter term: the term in which this member must be the leader; nil for any leader.
    func submit(_ command: Command, onlyIn term: Term? = nil) async throws -> CommandResult {
        try await withCheckedThrowingContinuation { continuation in
            do {
                try self.propose(command, onlyIn: term) { continuation.resume(with: $0) }
            } catch {
                continuation.resume(throwing: error)
            }
        }
    }

    /// Proposes a command without waiting. `respond` is called on one of the store's threads and must not block. It is
    /// not called if this throws.
    func propose(
        _ command: Command,
        onlyIn term: Term? = nil,
        _ respond: @escaping @Sendable (Result<CommandResult, StoreError>) -> Void
    ) throws(StoreError) {
        if let rejection = self.status.rejection(of: command) {
            if rejection.code == .noSpace, self.status.isFull { self.spaceAlarm.raise() }
            throw rejection
        }
        let proposal = Proposal(id: self.numbers.draw(), command: command, onlyIn: term) { answer in
            if case .failure = answer { self.status.metrics.proposalsFailed.add(1, ordering: .relaxed) }
            respond(self.refusing(answer))
        }
        guard proposal.commandBytes <= Self.requestBytesMax else {
            // Releasing the proposal would otherwise call `respond` in addition to the throw.
            proposal.withdraw()
            throw StoreError(.requestTooLarge, EtcdText.requestTooLarge)
        }
        if !self.logInbox.put(.propose(proposal), limit: self.waitingWritesMax) {
            proposal.respond(.failure(self.rejection()))
        }
    }

    /// Converts a result that is a denial into an error.
    private func refusing(_ answer: Result<CommandResult, StoreError>) -> Result<CommandResult, StoreError> {
        if case .success(.authRefused(let denial)) = answer { return .failure(StoreError(denial)) }
        guard case .success(.refused(let error)) = answer else { return answer }
        do throws(StoreError) {
            let compactRevision = error.code == .compacted ? try self.view().compactRevision : 0
            return .failure(StoreError(error, compactRevision: compactRevision))
        } catch {
            return .failure(error)
        }
    }

    func rejection() -> StoreError {
        self.status.failure ?? StoreError(.tooManyRequests, EtcdText.tooManyRequests)
    }

    /// A view of all that is applied by now.
    func view() throws(StoreError) -> KeyspaceView {
        if let failure = self.status.failure { throw failure }
        do {
            return try self.state.view()
        } catch {
            let failure = StoreError(storage: error)
            // Clients read before they write, so the apply thread might never meet the damage itself.
            if failure.code == .corrupt { self.applyInbox.put(.fail(failure)) }
            throw failure
        }
    }

    /// Waits until the records compacted at `revision` are removed from this member's state.
    func waitForSweep(through revision: Int64) async throws {
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            let answer = PendingAnswer<Void> { continuation.resume(with: $0) }
            if !self.applyInbox.put(.awaitSweep(through: revision, answer)) {
                answer.respond(.failure(self.rejection()))
            }
        }
    }

    /// The leases as they are after all that is applied by now.
    func leases() async throws -> LeaseTable {
        try await withCheckedThrowingContinuation { continuation in
            if !self.applyInbox.put(.inspectLeases { continuation.resume(returning: $0) }) {
                continuation.resume(throwing: StoreError(.stopped, EtcdText.stopped))
            }
        }
    }
}
