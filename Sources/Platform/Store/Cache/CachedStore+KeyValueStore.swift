internal import MVCC

extension CachedStore: KeyValueStore {
    package func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        // A linearizable read bypasses the cache: fetching the store's revision takes as long as fetching the value.
        guard revision != ReadRevision.newest, let found = self.page(KeyRange(key: key), limit: 1, at: revision) else {
            return try await self.base.get(key, revision: revision)
        }
        return ReadOutcome(value: found.page.values.first, revision: found.current)
    }

    package func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        let newest = revision == ReadRevision.newest ? try await self.base.currentRevision() : 0
        let range = KeyRange(key: start, rangeEnd: end)
        if let found = self.page(range, limit: limit, at: revision, since: newest) { return found.page }
        return try await self.base.list(start: start, end: end, limit: limit, revision: revision)
    }

    package func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64 {
        let range = KeyRange(key: start, rangeEnd: end)
        let known = revision == ReadRevision.newest ? nil : self.ask(range, at: revision) { $0.count(range, at: $1) }
        if let known { return Int64(known) }
        return try await self.base.count(start: start, end: end, revision: revision)
    }

    /// Returns a page from the cache with the cache's revision; nil if the cache cannot answer.
    private func page(
        _ range: KeyRange,
        limit: Int,
        at revision: Int64,
        since newest: Int64 = 0
    ) -> (page: ListPage, current: Int64)? {
        self.ask(range, at: revision, since: newest) { copy, revision in
            copy.page(range, limit: limit, at: revision).map { ($0, copy.revision) }
        }
    }

    /// Answers from the cache; nil if it has not reached `newest`, or lacks one of our writes.
    private func ask<Answer>(
        _ range: KeyRange,
        at revision: Int64,
        since newest: Int64 = 0,
        _ question: (_ copy: StoreCopy, _ revision: Int64?) -> Answer?
    ) -> Answer? {
        self.withCopy(of: range) { copy, written in
            guard revision > 0 || copy.revision >= max(newest, written) else { return nil }
            return question(copy, revision > 0 ? revision : nil)
        }
    }

    package func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64?,
        lease: Int64
    ) async throws -> PutOutcome {
        let outcome = try await self.base.put(key, value, expectedModRevision: expectedModRevision, lease: lease)
        if case .stored(let revision) = outcome { self.note(written: revision) }
        return outcome
    }

    package func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        let outcome = try await self.base.delete(key, expectedModRevision: expectedModRevision)
        if case .deleted(_, let revision) = outcome { self.note(written: revision) }
        return outcome
    }

    package func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        let range = KeyRange(key: start, rangeEnd: end)
        let watch = self.withCopy(of: range) { copy, written -> HubWatch? in
            let first = revision > 0 ? revision : max(copy.revision, written) + 1
            guard first >= max(copy.hub.firstRevision, copy.compactRevision) else { return nil }
            return HubWatch(range: range, from: first, hub: copy.hub) { _, _ in
                throw StoreError(.compacted, "the watcher is too slow: its revision has left the cache")
            }
        }
        if let watch { return StoreWatch(source: watch) }
        return try await self.base.watch(start: start, end: end, from: revision)
    }

    package func currentRevision() async throws -> Int64 { try await self.base.currentRevision() }

    package func compact(at revision: Int64) async throws {
        try await self.base.compact(at: revision)
        self.note(compacted: revision)
    }

    package func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        try await self.base.grantLease(id: id, timeToLive: timeToLive)
    }

    package func keepLeaseAlive(_ id: Int64) async throws -> StoreLease { try await self.base.keepLeaseAlive(id) }

    package func revokeLease(_ id: Int64) async throws { try await self.base.revokeLease(id) }
}
