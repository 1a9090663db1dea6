/// Removes history that can no longer be read, in small steps that fit between writes.
///
/// Every record points to the previous record of its key, so the records between two compactions identify all garbage:
/// for a change at or below the compact revision, the change before it; for a deletion, the deletion itself.
package struct Compaction: Hashable, Sendable {
    /// The revision at which compaction resumes.
    package private(set) var position: Revision
    /// The revision up to which to compact.
    package let target: Int64

    /// Creates a compaction up to `target` for a keyspace that is already compacted up to `start`.
    package init(from start: Int64, to target: Int64) {
        self.position = Revision(main: start)
        self.target = target
    }

    private enum Garbage {
        case record(Revision)
        case tombstone(Revision, key: [UInt8])
    }

    /// Looks at up to `count` records. Returns false when there is no more to do.
    package mutating func step(in space: some KeyspaceWriter, records count: Int) throws(MVCCError) -> Bool {
        precondition(count > 0, "steps of \(count) records never reach revision \(self.target)")
        var garbage: [Garbage] = []
        var seen = 0
        var next: Revision?
        let target = self.target
        try space.visitRecords(from: self.position) { revision, bytes throws(MVCCError) in
            guard revision.main <= target else { return false }
            guard seen < count else {
                next = revision
                return false
            }
            seen += 1
            // A damaged record cannot be trusted, so the record that it points to is kept.
            guard !bytes.isEmpty else { return true }
            let header = try RevisionRecord.Header(bytes)
            if let previous = header.previous { garbage.append(.record(previous)) }
            // A deletion at the target itself is kept, because watchers that start there must still see it.
            if header.isTombstone, revision.main < target {
                let record = try RevisionRecord(bytes)
                garbage.append(.tombstone(revision, key: record.keyValue.key))
            }
            return true
        }
        // Removing comes after the visit, so that the records do not change under its cursor.
        for item in garbage { try Self.remove(item, from: space) }
        // The next compaction starts at this target again, and so removes a deletion that was kept there.
        self.position = next ?? Revision(main: target)
        return next != nil
    }

    private static func remove(_ garbage: Garbage, from space: some KeyspaceWriter) throws(MVCCError) {
        switch garbage {
        case .record(let revision):
            try space.removeRecord(at: revision)
        case .tombstone(let revision, let key):
            try space.removeRecord(at: revision)
            // If the key has been created again since, its head belongs to the newer record and must stay.
            if try space.head(of: key)?.modified == revision { try space.removeHead(of: key) }
        }
    }
}
