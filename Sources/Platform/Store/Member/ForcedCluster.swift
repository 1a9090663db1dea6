internal import Raft
internal import Storage
internal import Wire

/// A new cluster of one member, made from what a member has on its disk: etcd's `--force-new-cluster`.
///
/// For a member whose cluster is lost, or whose log is damaged. What is applied stays, and so does what the log has
/// behind it, up to its first damage there: whether an entry was committed nobody else is left to say, and none that
/// was acknowledged may be dropped. The log starts over with an entry that makes the member the only one.
struct ForcedCluster {
    let directory: PosixDisk
    let logDisk: any Disk
    let state: StateFile
    let settings: WriteAheadLog.Settings

    /// Makes it, before the member's log is opened. Does nothing where there is no member yet, nor where there is
    /// nothing to be forced: who starts a member like this may do so each time.
    func make() throws {
        let view = try self.state.view()
        let applied = view.numbers.applied
        let known = try? MemberIdentity(in: self.directory)
        // Nobody else is there to know who it was.
        let identity = known ?? .drawn()
        let own = NodeID(identity.member)
        let members = try view.membership()?.all ?? [own]
        // A young state may have gone back to where nothing was applied; the log has everything then.
        guard applied.index > .zero || members != [own] else { return }
        if members == [own], try self.logGoesOn(from: applied.index) { return }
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
    private func logGoesOn(from applied: LogIndex) throws -> Bool {
        do throws(StorageError) {
            let log = try WriteAheadLog.open(self.logDisk, settings: self.settings).contents
            return (log.base.index...log.lastIndex).contains(applied)
        } catch {
            guard error.isDamage else { throw error }
            return false
        }
    }

    private static func soleMembership(_ own: NodeID, _ records: [MemberRecord]) throws -> MembershipChange {
        let known = records.first { $0.id == own && !$0.record.isEmpty }
        var member = try known.map { try Etcd.Member(protobuf: $0.record) } ?? Etcd.Member { $0.id = own.rawValue }
        // One that was still learning has to lead now.
        member.isLearner = false
        return MembershipChange(
            membership: Membership(voters: [own]),
            context: MembershipContext(request: 0, members: [member]).encoded()
        )
    }
}
