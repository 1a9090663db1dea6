internal import MVCC
internal import Raft
internal import Storage

// Groups of entries that could not be applied, and yet are no reason to stop.
extension ApplyThread {
    /// Goes on after a commit that failed: returns how many entries are dealt with, or nil if the disk has no room.
    func recover(
        from error: any Error,
        of waiting: ArraySlice<LogThread.Committed>
    ) throws(StoreError) -> Int? {
        var failure = StoreError(storage: error)
        do {
            if failure.isFullDisk {
                try self.reload()
                self.isStalled = true
                // They are in the log, and applied one day. Nobody can wait for that.
                for committed in waiting { committed.fail(StoreError(.unavailable, EtcdText.timeout)) }
                return nil
            }
            if failure.code == .damaged {
                if let count = try self.goRoundDamage(failure, in: waiting) { return count }
                failure.message += "; the other members have the data: remove this one, and add it again"
            }
        } catch {
            // What it was about is what is told.
        }
        for committed in waiting { committed.fail(failure) }
        throw failure
    }

    /// Goes back to what the state holds, for the entries to be applied once more as if for the first time.
    private func reload() throws {
        let view = try self.context.state.view()
        self.leases = try view.leases()
        self.alarms = try view.alarms()
        self.applied = view.numbers.applied
    }

    /// Refuses the entry that rests on a damaged value, or first applies those before it. Nil in a member of several:
    /// the others apply the entry, and it would hold something else from then on.
    private func goRoundDamage(_ failure: StoreError, in waiting: ArraySlice<LogThread.Committed>) throws -> Int? {
        let place = self.entryUnderWay
        try self.reload()
        guard try self.context.state.view().membership()?.all ?? [self.context.id] == [self.context.id] else {
            return nil
        }
        guard place == 0 else { return try self.apply(waiting.prefix(place)) ?? 0 }
        guard let refused = waiting.first else { return nil }
        let change = try self.context.state.change()
        change.setApplied(index: refused.entry.index, term: refused.entry.term)
        try change.commit()
        self.applied = (refused.entry.index, refused.entry.term)
        // Should the value be whole again after a restart, the entry must not be applied after all.
        try self.checkpoints.takeNow()
        self.noteApplied()
        refused.fail(failure)
        return 1
    }
}
