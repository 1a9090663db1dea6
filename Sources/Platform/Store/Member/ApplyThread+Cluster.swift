internal import MVCC
internal import Raft
internal import Storage

/// A member's stored record, as an `etcdserverpb.Member` protobuf; empty once it is removed.
typealias MemberRecord = (id: NodeID, record: [UInt8])

// The membership changes through log entries, like everything else.
extension ApplyThread {
    /// Applies a membership entry, keeping the names and client URLs that members published.
    ///
    /// The previous membership is read from `change`, which sees the earlier entries of the same batch. Members that
    /// the log does not know yet are left alone, such as a joining member before the entry that adds it.
    func changeMembership(_ entry: LogEntry, in change: KeyspaceChange) throws -> [MemberRecord] {
        guard let decoded = MembershipChange(encoded: entry.data) else {
            throw StoreError(.corrupt, "entry \(entry.index.rawValue) is not a configuration change")
        }
        let before = try change.membership()?.all ?? []
        try change.setMembership(decoded.membership)
        guard let context = try MembershipContext(decoded.context) else { return [] }
        let known = try change.memberRecords()
        var records: [MemberRecord] = []
        for member in context.members {
            var member = member
            if let record = known.first(where: { $0.id.rawValue == member.id })?.record, !record.isEmpty {
                let known = try Etcd.Member(protobuf: record)
                member.name = known.name
                member.clientURLs = known.clientURLs
            }
            records.append((NodeID(member.id), member.protobuf()))
        }
        let present = Set(records.map(\.id))
        for id in before where !present.contains(id) { records.append((id, [])) }
        for (id, record) in records { try change.setMemberRecord(record, of: id) }
        return records
    }

    /// True if the command is stale because it updates a removed member.
    func isTooLate(_ command: Command, in change: KeyspaceChange) throws -> Bool {
        guard case .setMember(let id, _) = command else { return false }
        return try !change.memberRecords().contains { $0.id.rawValue == id && !$0.record.isEmpty }
    }

    /// Publishes changed member records to the member list and the peer transport.
    func noteMembers(_ records: [MemberRecord]) throws(StoreError) {
        guard !records.isEmpty else { return }
        do {
            for (id, record) in records { try self.context.memberTable.set(record, of: id) }
        } catch {
            throw StoreError(.corrupt, "a member record is corrupt", cause: error)
        }
        self.context.peers.update(self.context.memberTable.members)
    }

    /// Replaces the state with a snapshot from another member.
    func install(
        _ path: String,
        through last: (index: LogIndex, term: Term),
        _ done: Mailbox<Result<[MemberRecord], StoreError>>
    ) throws(StoreError) {
        do {
            try self.context.checkRoom()
            try self.context.state.replace(withCopyAt: path, applied: last)
            // This comes before the checkpoint, which may find the disk full: waiting entries must not be applied
            // twice.
            let view = try self.context.state.view()
            try self.startOver(from: view)
            let records = try view.memberRecords()
            try self.noteMembers(records)
            try self.checkpoints.takeNow()
            done.put(.success(records))
        } catch {
            let failure = StoreError(storage: error)
            done.put(.failure(failure))
            // On a full disk, the log thread retries once there is room.
            guard failure.isFullDisk else { throw failure }
        }
    }

    /// Reloads all in-memory data after the state was replaced.
    func startOver(from view: KeyspaceView) throws {
        for id in self.leases.ids { self.context.clocks.stop(id) }
        self.leases = try view.leases()
        self.context.auth.startOver(with: try view.auth())
        self.startLeaseClocks()
        self.alarms = try view.alarms()
        self.context.status.update(self.alarms)
        self.context.status.update(downgrade: try view.downgrade())
        self.applied = view.numbers.applied
        self.sweptRevision = view.numbers.sweptRevision
        self.sweep = nil
        if view.numbers.sweptRevision < view.compactRevision {
            self.sweep = Compaction(from: view.numbers.sweptRevision, to: view.compactRevision)
        }
        self.context.hub.startOver(at: view.currentRevision)
        self.noteApplied()
    }
}
