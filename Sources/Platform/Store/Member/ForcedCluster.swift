internal import Raft
internal import Storage

/// Creates a single-member cluster from a member's data on disk: etcd's `--force-new-cluster`.
///
/// It is for a member whose cluster is lost or whose log is damaged. The applied state is kept, and so are the later
/// log entries up to the first damage: no other member can say which were committed, and no acknowledged entry may be
/// dropped. The log restarts with an entry that makes this member the only one.
struct ForcedCluster {
    let directory: PosixDisk
    let logDisk: any Disk
    let state: StateFile
    let settings: WriteAheadLog.Settings

    /// Forces the new cluster. Call it before the member's log is opened. It does nothing if there is no member yet or
    /// nothing to force, so the flag may be given at every start.
    func make() throws {
        let view = try self.state.view()
        let applied = view.numbers.applied
        let known = try? MemberIdentity(in: self.directory)
        // If the identity is lost, a new one will do: no other member knows the old one.
        let identity = known ?? .drawn()
        let own = NodeID(identity.member)
        let members = try view.membership()?.all ?? [own]
        // A new state may have been rolled back to before its first entry; then the log has everything.
        guard applied.index > .zero || members != [own] else { return }
        if members == [own], try self.logGoesOn(from: applied) { return }
        let log = try WriteAheadLog.salvage(self.logDisk, after: applied.index)
        var entries = log.entries.filter { $0.index > applied.index }
        if entries.first?.index != applied.index.next { entries = [] }
        let last = entries.last.map { (index: $0.index, term: $0.term) } ?? applied
        let term = max(log.hardState.term, last.term)
        if members != [own] || entries.contains(where: { $0.kind == .membership }) {
            let change = try Self.soleMembership(own, view.memberRecords())
            entries.append(LogEntry(term: term, index: last.index.next, kind: .membership, data: change.encoded()))
        }
        try WriteAheadLog.replace(
            on: self.logDisk,
            base: applied,
            hardState: HardState(term: term, commitIndex: entries.last?.index ?? applied.index),
            entries: entries,
            settings: self.settings
        )
        if known == nil { try identity.store(in: self.directory) }
    }

    /// True if the log is intact, and either has the entry after the applied one or ends at the applied one.
    private func logGoesOn(from applied: (index: LogIndex, term: Term)) throws -> Bool {
        do throws(StorageError) {
            let log = try WriteAheadLog.open(self.logDisk, settings: self.settings, mayBegin: false).contents
            return log.term(at: applied.index) == applied.term
        } catch {
            guard error.isDamage else { throw error }
            return false
        }
    }

    private static func soleMembership(_ own: NodeID, _ records: [MemberRecord]) throws -> MembershipChange {
        let known = records.first { $0.id == own && !$0.record.isEmpty }
        var member = try known.map { try Etcd.Member(protobuf: $0.record) } ?? Etcd.Member { $0.id = own.rawValue }
        // A learner must become a voter to lead.
        member.isLearner = false
        return MembershipChange(
            membership: Membership(voters: [own]),
            context: MembershipContext(request: 0, members: [member]).encoded()
        )
    }
}
