extension KeyspaceReader {
    /// Returns the changes in `range` from `start` on, for a watcher that is behind the changes kept in memory.
    ///
    /// Scans up to `recordsMax` records, or until the events weigh `weightMax`, but always whole revisions. `next` is
    /// the revision to resume from: everything before it has been scanned.
    /// Throws `.compacted` if some changes from `start` on have been compacted.
    package func changes(
        from start: Int64,
        in range: KeyRange,
        recordsMax: Int,
        weightMax: Int = .max
    ) throws(MVCCError) -> (events: [ChangeEvent], next: Int64) {
        guard start >= self.compactRevision else {
            throw MVCCError(.compacted, "changes from \(start), compacted at \(self.compactRevision)")
        }
        var events: [ChangeEvent] = []
        var seen = 0
        var weight = 0
        // A watch may start at a future revision, and must not be moved back before it.
        var next = max(start, self.currentRevision + 1)
        var last: Int64 = 0
        try self.visitRecords(from: Revision(main: start)) { revision, bytes throws(MVCCError) in
            // A watcher resumes by revision, so it would miss the rest of one that was cut in the middle.
            if seen >= recordsMax || weight >= weightMax, revision.main != last {
                next = revision.main
                return false
            }
            seen += 1
            last = revision.main
            let record = try RevisionRecord(bytes)
            guard range.contains(record.keyValue.key) else { return true }
            let event = try self.makeEvent(record)
            events.append(event)
            weight += event.weight
            return true
        }
        return (events, next)
    }

    private func makeEvent(_ record: RevisionRecord) throws(MVCCError) -> ChangeEvent {
        var previous: KeyValue?
        // There is no previous value if the change before was compacted or was a deletion.
        if let revision = record.previous {
            previous =
                try self.withRecord(at: revision) { bytes throws(MVCCError) -> KeyValue? in
                    let before = try RevisionRecord(bytes)
                    return before.isTombstone ? nil : before.keyValue
                } ?? nil
        }
        return ChangeEvent(isDeletion: record.isTombstone, current: record.keyValue, previous: previous)
    }
}
