extension KeyspaceReader {
    /// Returns the number of keys in the range at a revision that is known to be readable.
    ///
    /// The newest revision is counted with `counts`. For an older one, that count is corrected by the keys changed
    /// since then, unless there are too many of those to scan.
    func count(_ range: KeyRange, at revision: Int64) throws(MVCCError) -> Int64 {
        if let counts = self.counts {
            let newest = try counts.count(range, in: self)
            let recordsMax = max(256, newest / 8)
            if let lost = try self.lostKeys(in: range, since: revision, recordsMax: recordsMax) { return newest + lost }
        }
        var count: Int64 = 0
        try self.visitHeads(in: range) { _, head throws(MVCCError) in
            if try self.locate(head, at: revision) != nil { count += 1 }
            return true
        }
        return count
    }

    /// The range's key count at `revision` minus its current count; nil if more than `recordsMax` records, or a damaged
    /// one, follow that revision.
    private func lostKeys(
        in range: KeyRange,
        since revision: Int64,
        recordsMax: Int64
    ) throws(MVCCError) -> Int64? {
        guard revision < .max else { return 0 }
        var changed: Set<[UInt8]> = []
        var seen: Int64 = 0
        var isKnown: Bool = true
        try self.visitRecords(from: Revision(main: revision + 1)) { _, bytes in
            seen += 1
            guard seen <= recordsMax, let key = RevisionRecord.key(in: bytes) else {
                isKnown = false
                return false
            }
            if range.contains(key) { changed.insert(key) }
            return true
        }
        guard isKnown else { return nil }
        var lost: Int64 = 0
        for key in changed {
            // Compaction keeps every key that was changed after a readable revision.
            guard let head = try self.head(of: key) else { continue }
            let existed = try self.locate(head, at: revision) != nil
            lost += (existed ? 1 : 0) - (head.isTombstone ? 0 : 1)
        }
        return lost
    }
}
