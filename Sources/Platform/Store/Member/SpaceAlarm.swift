package import Core
internal import Logging
internal import Logs
internal import MVCC
internal import Storage
internal import Synchronization

/// Raises the NOSPACE alarm when this member's state is full, so that all members refuse writes that add data.
///
/// It is raised both when a write is refused for the quota and when an applied write fills the state.
final class SpaceAlarm: Sendable {
    private let alarm: Alarm
    private let numbers: ProposalNumbers
    private let status: MemberStatus
    private let log: Mailbox<LogThread.Item>
    private let isUnderWay = Mutex(false)

    init(member: UInt64, numbers: ProposalNumbers, status: MemberStatus, log: Mailbox<LogThread.Item>) {
        self.alarm = Alarm(.noSpace, of: member)
        self.numbers = numbers
        self.status = status
        self.log = log
    }

    /// Proposes the alarm unless it is raised, or about to be. Called by any thread; does not wait.
    func raise() {
        guard !self.status.alarms.contains(self.alarm) else { return }
        let isFirst = self.isUnderWay.withLock { isUnderWay in
            defer { isUnderWay = true }
            return !isUnderWay
        }
        guard isFirst else { return }
        let command = Command.alarm(.activate(self.alarm))
        // If the proposal waits for a leader, the state must still be full then, or it would undo an operator's fix.
        let proposal = Proposal(
            id: self.numbers.draw(),
            command: command,
            isWanted: { [status] in status.isFull }
        ) { [weak self] _ in
            self?.isUnderWay.withLock { $0 = false }
        }
        if !self.log.put(.propose(proposal)) { self.isUnderWay.withLock { $0 = false } }
    }
}

extension StoreMember {
    /// The time after an alarm in which objects are still expected to be deleted.
    private static let emptyingTime = Duration.seconds(60)

    /// The size above which `martlet status` calls the store nearly full.
    private var nearlyFullBytes: Int { self.quotaBytes / 10 * 9 }
    /// The size below which an alarm ends.
    private var roomyBytes: Int { self.quotaBytes / 20 * 19 }

    /// Lets a full store take writes again as soon as objects are deleted or the quota is raised. etcd leaves that to
    /// an operator. Runs until the task is cancelled.
    package func reclaimSpace(clock: any WallClock) async throws {
        var lastAlarm: Instant?
        while true {
            do {
                _ = try await self.makeRoom()
                if self.wasFull.exchange(false, ordering: .relaxed) { lastAlarm = clock.steady() }
                // The first deletions end the alarm. The space of the later ones would stay in use for minutes.
                let isBeingEmptied = lastAlarm.map { clock.steady() - $0 < Self.emptyingTime } ?? false
                if isBeingEmptied, try self.state.sizeInUse() > self.nearlyFullBytes {
                    try await self.dropHistory()
                }
                self.logger.succeeded(to: "reclaim space in the store")
            } catch {
                self.logger.failed(to: "reclaim space in the store", cause: error, holdsUpLoop: true)
            }
            try await clock.tick(every: .seconds(self.status.now.hasSpaceAlarm ? 1 : 10))
        }
    }

    /// Disarms the NOSPACE alarms if a twentieth of the quota is free, and otherwise drops the history.
    ///
    /// The alarms of other members are disarmed too, since those may be off or gone. All members hold the same data,
    /// and one that is full nevertheless raises its alarm again.
    /// - Returns: false if the disk is full, or if the present values leave less than that free.
    package func makeRoom() async throws -> Bool {
        let status = self.status.now
        guard !status.isDiskFull else { return false }
        guard status.isFull || status.hasSpaceAlarm else { return true }
        self.wasFull.store(true, ordering: .relaxed)
        // This is read before the size, so that a sweep that ends in between is not taken for one that freed nothing.
        let sweptRevision = try self.view().numbers.sweptRevision
        guard try self.state.sizeInUse() < self.roomyBytes else {
            try await self.dropHistory()
            // This member may lag behind deletions that were made through another.
            return try await sweptRevision < self.currentRevision()
        }
        let result = try await self.submit(.alarm(.deactivate(member: 0, kind: .noSpace)))
        if case .alarmsChanged(let disarmed) = result, !disarmed.isEmpty {
            self.logger.notice("the store was full, has dropped its history, and has room again")
        }
        return true
    }

    /// Compacts up to the present, because a deleted value takes its space until then.
    private func dropHistory() async throws {
        let numbers = try self.view().numbers
        guard numbers.compactRevision < numbers.currentRevision else { return }
        do {
            try await self.compact(at: numbers.currentRevision)
        } catch let error as StoreError where error.code == .compacted {
            // Another member came first.
        }
    }
}
