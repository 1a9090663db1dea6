internal import Core

/// A store whose revisions all appear higher by a fixed number.
///
/// An etcd that takes over a cluster's objects counts from 1 again, and its API cannot make it count from elsewhere.
/// The cluster's clients have seen higher revisions, and would wait for those to come again. With a shift, all that
/// they have seen counts as compacted, so that they list anew.
package struct ShiftedStore: KeyValueStore {
    private final class WatchSource: StoreWatchSource {
        private let watch: StoreWatch
        private let store: ShiftedStore

        init(_ watch: StoreWatch, of store: ShiftedStore) {
            self.watch = watch
            self.store = store
        }

        func next() async throws -> StoreWatchBatch? {
            var batches = self.watch.makeAsyncIterator()
            guard let batch = try await self.store.shiftingErrors({ try await batches.next() }) else { return nil }
            let events = batch.events.map {
                StoreEvent(
                    kind: $0.kind,
                    value: self.store.shown($0.value),
                    previous: $0.previous.map(self.store.shown)
                )
            }
            return StoreWatchBatch(events: events, revision: self.store.shown(batch.revision))
        }

        func requestProgress() { self.watch.requestProgress() }
        func cancel() { self.watch.cancel() }
    }

    private let base: any KeyValueStore
    private let shift: Int64

    /// - Parameter shift: the number to add to the revisions of `base`, which is not negative.
    package init(_ base: any KeyValueStore, by shift: Int64) {
        self.base = base
        self.shift = shift
    }

    /// 0 stands for no revision, as in the creation of a deleted key.
    private func shown(_ revision: Int64) -> Int64 { revision > 0 ? revision.plus(self.shift) : revision }

    private func shown(_ value: StoredValue) -> StoredValue {
        var value = value
        value.createRevision = self.shown(value.createRevision)
        value.modRevision = self.shown(value.modRevision)
        return value
    }

    /// Returns the base's revision for a read. The constants of `ReadRevision` stay as they are.
    private func own(_ revision: Int64) throws -> Int64 {
        guard revision > 0 else { return revision }
        guard revision > self.shift else {
            throw StoreError(.compacted, EtcdText.compacted, compactRevision: self.shown(1))
        }
        return revision - self.shift
    }

    /// Returns the base's revision for a comparison. No key has the revision 1, which is that of the empty store.
    private func expected(_ revision: Int64?) -> Int64? { revision.map { (try? self.own($0)) ?? 1 } }

    private func shiftingErrors<Result>(_ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch var error as StoreError {
            error.compactRevision = self.shown(error.compactRevision)
            throw error
        }
    }

    package func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        let revision = try self.own(revision)
        let read = try await self.shiftingErrors { try await self.base.get(key, revision: revision) }
        return ReadOutcome(value: read.value.map(self.shown), revision: self.shown(read.revision))
    }

    package func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        let revision = try self.own(revision)
        let page = try await self.shiftingErrors {
            try await self.base.list(start: start, end: end, limit: limit, revision: revision)
        }
        return ListPage(values: page.values.map(self.shown), revision: self.shown(page.revision), more: page.more)
    }

    package func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64 {
        let revision = try self.own(revision)
        return try await self.shiftingErrors { try await self.base.count(start: start, end: end, revision: revision) }
    }

    package func put(_ key: [UInt8], _ value: [UInt8], expectedModRevision: Int64?, lease: Int64) async throws
        -> PutOutcome
    {
        switch try await self.base.put(
            key,
            value,
            expectedModRevision: self.expected(expectedModRevision),
            lease: lease
        ) {
        case .stored(let revision): .stored(revision: self.shown(revision))
        case .conflict(let current, let revision):
            .conflict(current: current.map(self.shown), revision: self.shown(revision))
        }
    }

    package func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        switch try await self.base.delete(key, expectedModRevision: self.expected(expectedModRevision)) {
        case .deleted(let previous, let revision):
            .deleted(previous: self.shown(previous), revision: self.shown(revision))
        case .conflict(let current, let revision):
            .conflict(current: self.shown(current), revision: self.shown(revision))
        case .absent(let revision): .absent(revision: self.shown(revision))
        }
    }

    package func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        let revision = try self.own(revision)
        let watch = try await self.shiftingErrors { try await self.base.watch(start: start, end: end, from: revision) }
        return StoreWatch(source: WatchSource(watch, of: self))
    }

    package func currentRevision() async throws -> Int64 { self.shown(try await self.base.currentRevision()) }

    package var writeBlocker: String? { self.base.writeBlocker }

    package func compact(at revision: Int64) async throws {
        let revision = try self.own(revision)
        try await self.shiftingErrors { try await self.base.compact(at: revision) }
    }

    package func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        try await self.base.grantLease(id: id, timeToLive: timeToLive)
    }

    package func keepLeaseAlive(_ id: Int64) async throws -> StoreLease { try await self.base.keepLeaseAlive(id) }

    package func revokeLease(_ id: Int64) async throws { try await self.base.revokeLease(id) }
}
