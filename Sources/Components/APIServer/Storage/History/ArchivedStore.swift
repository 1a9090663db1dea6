internal import Store

/// A read-only view of a store that also has the revisions of its `VersionArchive`.
///
/// A get of a version that the archive has dropped throws `DroppedVersion`, and a list leaves it out.
struct ArchivedStore: ReadOnlyStoreLayer {
    /// The history no longer has the value of a key at some revisions.
    struct DroppedVersion: Error {
        let revisions: Range<Int64>
    }

    let archive: VersionArchive
    /// The revisions that the archive covers.
    let revisions: Range<Int64>
    /// The revision at which the archive itself is read, so that its changes do not mix with the reads.
    let snapshot: Int64

    var base: any KeyValueStore { self.archive.store }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        guard self.revisions.contains(revision) else { return try await self.base.get(key, revision: revision) }
        if let gap = try await self.archive.gap(of: key, at: self.snapshot), gap.contains(revision) {
            throw DroppedVersion(revisions: gap)
        }
        let later = revision + 1...self.revisions.upperBound
        var next = try await self.archive.firstCopy(of: key, replacedIn: later, at: self.snapshot)?.value
        if next == nil { next = try await self.base.get(key, revision: self.revisions.upperBound).value }
        return ReadOutcome(value: next.flatMap { $0.modRevision <= revision ? $0 : nil }, revision: self.snapshot)
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        guard self.revisions.contains(revision) else {
            return try await self.base.list(start: start, end: end, limit: limit, revision: revision)
        }
        var start = start
        while true {
            let page = try await self.base.list(
                start: start,
                end: end,
                limit: limit,
                revision: self.revisions.upperBound
            )
            let pageEnd = page.more ? page.values.last.map { $0.key + [0] } ?? end : end
            var values = page.values.filter { $0.modRevision <= revision }
            // The copy of a version that the store still has may be there already.
            try await self.archive.visitCopies(start: start, end: end, at: self.snapshot) { copy in
                let revisions = copy.version.revisions
                guard revisions.contains(revision), revisions.upperBound <= self.revisions.upperBound else { return }
                if copy.value.key.lexicographicallyPrecedes(pageEnd) { values.append(copy.value) }
            }
            values.sort { $0.key.lexicographicallyPrecedes($1.key) }
            let shown = limit > 0 ? Array(values.prefix(limit)) : values
            guard shown.isEmpty, pageEnd != end else {
                return ListPage(values: shown, revision: revision, more: page.more || shown.count < values.count)
            }
            start = pageEnd
        }
    }
}
