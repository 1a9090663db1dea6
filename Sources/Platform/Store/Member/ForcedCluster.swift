internal import Core
internal import MVCC
internal import Raft
internal import Storage

/// Creates a single-member cluster from a member's data on disk: `--force-new-cluster`.
///
/// It is for a member whose cluster is lost or whose log is damaged. The applied state is kept, and so are the later
/// log entries up to the first damage: no other member can say which were committed, and no acknowledged entry may be
/// dropped. The log restarts with an entry that makes this member the only one.
///
/// For a successor, one more entry bumps the revision. It must come last, since the entries before it compare
/// revisions. Its proposal ID is the new cluster's ID, so the one rename that creates the log decides all three
/// changes.
struct ForcedCluster {
    let directory: PosixDisk
    let logDisk: any Disk
    let state: StateFile
    let settings: WriteAheadLog.Settings
    /// True to bump the revision and to change the cluster's ID.
    let isSuccessor: Bool

    /// Forces the new cluster. Call it before the member's log is opened. It does nothing if there is no member yet.
    /// Unless it makes a successor, it also leaves an intact sole member alone.
    func make() throws {
        let view = try self.state.view()
        let applied = view.numbers.applied
        let known = try self.knownIdentity()
        // If the identity is lost, a new one will do: no other member knows the old one.
        let identity = known ?? .drawn()
        let own = NodeID(identity.member)
        let members = try view.membership()?.all ?? [own]
        if !self.isSuccessor, known != nil, members == [own], try self.logGoesOn(from: applied) { return }
        let log = try WriteAheadLog.salvage(self.logDisk, after: applied.index)
        var entries = log.entries.filter { $0.index > applied.index }
        if entries.first?.index != applied.index.next { entries = [] }
        let last = entries.last.map { (index: $0.index, term: $0.term) } ?? applied
        if last.index == .zero {
            if members == [own] { return }
            // An empty successor would pass for the newest state of the cluster.
            guard !self.isSuccessor else {
                throw StoreError(.invalidRequest, "\(self.directory.path) has no data to force a new cluster from")
            }
        }
        let term = max(log.hardState.term, last.term)
        let bump = self.isSuccessor ? Self.bump(after: entries, from: view.currentRevision) : nil
        if bump != nil || members != [own] || entries.contains(where: { $0.kind == .membership }) {
            let change = try Self.soleMembership(own, view.memberRecords())
            entries.append(LogEntry(term: term, index: last.index.next, kind: .membership, data: change.encoded()))
        }
        if let bump { entries.append(LogEntry(term: term, index: last.index.next.next, data: bump)) }
        try WriteAheadLog.replace(
            on: self.logDisk,
            base: applied,
            hardState: HardState(term: term, commitIndex: entries.last?.index ?? applied.index),
            entries: entries,
            settings: self.settings
        )
        if known == nil { try identity.store(in: self.directory) }
    }

    /// Stores the ID of a successor that this member has forced but not yet run. Call it at every start, because the
    /// start that forced it may have been cut off.
    static func adoptClusterID(from log: LogContents, in directory: PosixDisk) throws(StorageError) {
        guard let last = log.entries.last, last.kind == .command,
            case .bumpRevision? = try? Proposal.command(in: last.data),
            var identity = try MemberIdentity(in: directory),
            let before = log.entries.dropLast().last, before.kind == .membership,
            MembershipChange(encoded: before.data)?.membership.all == [NodeID(identity.member)]
        else { return }
        identity.cluster = Proposal.id(in: last.data)
        try identity.store(in: directory)
    }

    /// Reads the identity; nil if it is missing or damaged.
    private func knownIdentity() throws(StorageError) -> MemberIdentity? {
        do {
            return try MemberIdentity(in: self.directory)
        } catch {
            guard error.isDamage else { throw error }
            return nil
        }
    }

    /// Returns the data of the entry that bumps the revision above all that `entries` can make of `revision`.
    private static func bump(after entries: [LogEntry], from revision: Int64) -> [UInt8] {
        var known = revision
        for entry in entries where entry.kind == .command {
            known += 1
            if case .bumpRevision(let target)? = try? Proposal.command(in: entry.data) { known = max(known, target) }
        }
        let first = SuccessorRevision.first(after: known, now: SystemWallClock().now())
        return Proposal(id: MemberIdentity.drawn().cluster, command: .bumpRevision(to: first)) { _ in }.data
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
