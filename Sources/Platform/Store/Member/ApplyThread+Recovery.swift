internal import MVCC
internal import Raft
internal import Storage

// Recovery from batches that could not be applied but need not stop the member.
extension ApplyThread {
    /// Recovers from a failed commit. Returns the number of entries handled, or nil if the disk is full.
    func recover(
        from error: any Error,
        of waiting: ArraySlice<LogThread.Committed>
    ) throws(StoreError) -> Int? {
        var failure = StoreError(storage: error)
        do {
            if failure.isFullDisk {
                // `commit` has already changed the leases and `applied`, but its transaction was dropped.
                try self.reload()
                self.isStalled = true
                // The entries are in the log and will be applied later, but their clients cannot wait that long.
                for committed in waiting { committed.fail(StoreError(.unavailable, EtcdText.timeout)) }
                return nil
            }
            if failure.code == .damaged {
                if let count = try self.goRoundDamage(failure, in: waiting) { return count }
                // The member stops, so it is no longer one value that is unusable.
                failure.code = .corrupt
                failure.advice = "the other members have the data: remove this one, and add it again"
            }
        } catch {
            // Report the original failure, not the one from the recovery.
        }
        for committed in waiting { committed.fail(failure) }
        throw failure
    }

    /// Reloads leases, alarms and the applied index from the state, so that the entries can be applied again.
    private func reload() throws {
        let view = try self.context.state.view()
        self.leases = try view.leases()
        self.alarms = try view.alarms()
        self.applied = view.numbers.applied
    }

    /// Rejects the entry that depends on a damaged value, or first applies the entries before it. Returns nil in a
    /// multi-member cluster: the others apply the entry, so this member would diverge from them.
    private func goRoundDamage(_ failure: StoreError, in waiting: ArraySlice<LogThread.Committed>) throws -> Int? {
        let place = self.entryUnderWay
        try self.reload()
        guard try self.context.state.view().membership()?.all ?? [self.context.id] == [self.context.id] else {
            return nil
        }
        // The entries before it were dropped with the failed transaction, so they get one of their own.
        guard place == 0 else { return try self.apply(waiting.prefix(place)) ?? 0 }
        guard let refused = waiting.first else { return nil }
        let change = try self.context.state.change()
        change.setApplied(index: refused.entry.index, term: refused.entry.term)
        try change.commit()
        self.applied = (refused.entry.index, refused.entry.term)
        // The entry must not be replayed, even if the value is readable again after a restart.
        try self.checkpoints.takeNow()
        self.noteApplied()
        refused.fail(failure)
        return 1
    }
}
