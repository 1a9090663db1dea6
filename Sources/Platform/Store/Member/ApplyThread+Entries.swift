internal import Core
internal import MVCC
internal import Raft
internal import Storage
internal import Synchronization

extension ApplyThread {
    /// The result of applying a batch of entries.
    private struct Outcome {
        /// The number of entries.
        var count = 0
        var results: [(proposal: Proposal?, result: CommandResult)] = []
        var records: [MemberRecord] = []
        /// The term of a new leader whose first entry is in the batch.
        var leadsSince: Term?
        var addsData = false
        /// The changes, if they were kept for watchers.
        var changes: [[ChangeEvent]]?
        var revisionBefore: Int64 = 0
        var revision: Int64 = 0
        var auth = AuthTable()
    }

    /// Applies a prefix of the entries and returns its length. An auth change ends the batch, so that nobody sees later
    /// changes with the earlier permissions. Returns nil, having done nothing, if the disk is full.
    func apply(_ waiting: ArraySlice<LogThread.Committed>) throws(StoreError) -> Int? {
        let outcome: Outcome
        do {
            outcome = try self.commit(waiting)
        } catch {
            return try self.recover(from: error, of: waiting)
        }
        self.isStalled = false
        try self.noteMembers(outcome.records)
        let deliveries = self.publish(outcome)
        for (_, result) in outcome.results {
            self.note(result)
            self.noteAuth(result, outcome.auth)
        }
        // A leader's first entry follows all that its predecessors committed, so only now does it know every lease.
        if let leadsSince = outcome.leadsSince, leadsSince == self.context.status.now.term {
            self.startLeaseClocks()
            self.clocksTerm = leadsSince
        }
        // Publish the applied index only now, because a request that waits for it may renew a lease.
        self.noteApplied()
        if outcome.addsData, self.context.status.isFull { self.context.spaceAlarm.raise() }
        for (proposal, result) in outcome.results { proposal?.respond(.success(result)) }
        if let deliveries { self.context.hub.run(deliveries) }
        for committed in waiting.prefix(outcome.count) {
            committed.membershipRequest?.answer.respond(.success(self.context.memberTable.members))
        }
        // This comes last, so that the request that has removed this member still gets its answer.
        if self.context.memberTable.isRemoved(self.context.id) { throw StoreError(.stopped, EtcdText.memberRemoved) }
        return outcome.count
    }

    /// Applies a prefix of the entries to the state in one commit.
    private func commit(_ waiting: ArraySlice<LogThread.Committed>) throws -> Outcome {
        var outcome = Outcome()
        outcome.results.reserveCapacity(waiting.count)
        // A watcher that registers during this commit reads the changes that it misses from the state.
        let isWatched = self.context.hub.isWatched
        let change = try self.context.state.change()
        outcome.revisionBefore = change.currentRevision
        var applier = Applier(
            space: change,
            leases: self.leases,
            auth: self.context.auth.table,
            alarms: self.alarms,
            keepsChanges: isWatched
        )
        // The applier must hold the only reference, or each lease change would copy the lease table.
        self.leases = LeaseTable()
        for committed in waiting {
            self.entryUnderWay = outcome.count
            outcome.count += 1
            // Commands are not idempotent, so one that the state already has must not be applied again.
            guard committed.entry.index > self.applied.index else { continue }
            // The state's own number comes from the disk, which may have lost a write, so this is no precondition.
            guard committed.entry.index == change.numbers.applied.index.next else {
                let index = committed.entry.index
                let applied = change.numbers.applied.index
                throw StoreError(.corrupt, "\(self.context.state.path): entry \(index) would follow entry \(applied)")
            }
            self.checkpoints.didApply(bytes: committed.entry.weight)
            switch committed.entry.kind {
            case .command:
                let result = try self.apply(committed, by: &applier, in: change, &outcome)
                outcome.results.append((committed.proposal, result))
            case .membership:
                outcome.records += try self.changeMembership(committed.entry, in: change)
            case .leadership:
                outcome.leadsSince = committed.entry.term
            }
            // The index is committed together with the changes, so after a crash the replay starts at the right entry.
            change.setApplied(index: committed.entry.index, term: committed.entry.term)
            self.applied = (committed.entry.index, committed.entry.term)
            if case .authChanged? = outcome.results.last?.result { break }
        }
        if isWatched, !applier.hidesChanges { outcome.changes = applier.takeChanges() }
        outcome.revision = change.currentRevision
        self.leases = applier.leases
        outcome.auth = applier.auth
        self.alarms = applier.alarms
        let clock = SystemWallClock()
        let start = clock.steady()
        try self.context.checkRoom()
        try change.commit()
        self.checkpoints.didCommit()
        let metrics = self.context.status.metrics
        metrics.stateCommit.record(clock.steady() - start)
        metrics.puts.add(UInt64(applier.putCount), ordering: .relaxed)
        metrics.deletes.add(UInt64(applier.deleteCount), ordering: .relaxed)
        return outcome
    }

    private func apply(
        _ committed: LogThread.Committed,
        by applier: inout Applier<KeyspaceChange>,
        in change: KeyspaceChange,
        _ outcome: inout Outcome
    ) throws -> CommandResult {
        let command = try committed.command()
        guard try !self.isTooLate(command, in: change) else {
            return .refused(MVCCError(.keyNotFound, EtcdText.memberNotFound))
        }
        var result = try applier.apply(command)
        result.endToken(with: committed.entry.index)
        outcome.addsData = outcome.addsData || command.addsData
        if case .memberSet(let id, let record) = result { outcome.records.append((NodeID(id), record)) }
        return result
    }

    /// Publishes the changes to the watchers. Returns the deliveries that are still due to those with a receiver.
    private func publish(_ outcome: Outcome) -> WatchDeliveries? {
        if let changes = outcome.changes { return self.context.hub.publish(changes) }
        // The changes were not kept, so watchers read them from the disk, or must relist if they are damaged.
        if outcome.revision > outcome.revisionBefore { self.context.hub.startOver(at: outcome.revision) }
        return nil
    }

    private func note(_ result: CommandResult) {
        switch result {
        case .leaseGranted(let id, let timeToLive):
            self.context.clocks.start(id, timeToLive: timeToLive)
            self.mustLook = true
        case .leaseRevoked(let id): self.context.clocks.stop(id)
        case .compacted(let revision):
            // One sweep at a time; a later target simply moves the end of what is left to do.
            let start = self.sweep?.position.main ?? self.sweptRevision
            self.sweep = Compaction(from: start, to: revision)
            self.sweptRevision = start
        case .alarmsChanged: self.context.status.update(self.alarms)
        case .downgradeSet(let target): self.context.status.update(downgrade: target)
        case .leasesCheckpointed, .operation, .memberSet, .authChanged, .authenticated, .authRefused, .refused: break
        }
    }

    func noteApplied() {
        self.context.status.update(
            appliedIndex: self.applied.index,
            appliedTerm: self.applied.term,
            isFull: self.isFull()
        )
    }

    private func isFull() -> Bool {
        do {
            guard try self.context.state.size() >= self.context.quotaBytes else { return false }
            // The file also has free pages, which do not count against the quota.
            return try self.context.state.sizeInUse() >= self.context.quotaBytes
        } catch {
            return true
        }
    }
}
