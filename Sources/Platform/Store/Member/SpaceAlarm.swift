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
    /// Disarms this member's NOSPACE alarm if a twentieth of its quota is free again. etcd leaves that to an operator.
    /// - Returns: true if it did so.
    package func disarmSpaceAlarmIfThereIsRoom() async throws -> Bool {
        guard self.status.alarms.contains(Alarm(.noSpace, of: self.memberID)),
            try self.state.sizeInUse() < self.quotaBytes / 20 * 19
        else { return false }
        _ = try await self.submit(.alarm(.deactivate(member: self.memberID, kind: .noSpace)))
        return true
    }
}
