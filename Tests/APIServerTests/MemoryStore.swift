import Core
import Store
import Synchronization
import TestSupport

/// A store in memory: the contract of `KeyValueStore` in the simplest way that holds it.
final class MemoryStore: KeyValueStore {
    struct State {
        var revision: Int64 = 1
        var values: [[UInt8]: StoredValue] = [:]
        var history: [StoreEvent] = []
        var compacted: Int64 = 0
        var watches: [MemoryWatch] = []
        /// Watches hear that this key is created, but not that it is updated, as if they lagged behind.
        var laggingKey: [UInt8]?
        /// The watches that begin at this key hold their events back until progress is requested.
        var slowPrefix: [UInt8]?
        /// Each deletion drops the history, as happens in a store that is full.
        var isFull = false
        /// A compaction overtakes the watches, so that their events lack the former values.
        var losesFormerValues = false
    }

    let state = Mutex(State())
    /// Lists of keys with this prefix take this long.
    let delay = Mutex<(prefix: String, time: Duration)?>(nil)
    /// Lists of keys with this prefix wait until it is taken away.
    let heldPrefix = Mutex<String?>(nil)
    /// The next write of this key finds that somebody else has just written it.
    let contested = Mutex<String?>(nil)
    /// The next write of this key times out.
    let timingOut = Mutex<String?>(nil)
    /// Whether pages end by their limit, and where their values are large.
    let boundsPages = Mutex(true)
    /// Keys whose values can not be read any more.
    let damaged = Mutex<Set<[UInt8]>>([])
    /// The reason why the store refuses all writes but deletions; nil while it takes them.
    let blocker = Mutex<String?>(nil)
    /// Whether only a refused write shows that reason, as with an external etcd.
    let hidesBlocker = Mutex(false)
    var writeBlocker: String? { self.hidesBlocker.withLock { $0 } ? nil : self.blocker.withLock { $0 } }
    /// As etcd's by default.
    private static let requestBytesMax = 3 << 19

    /// A store with the same values and history, and without watches.
    func copy() -> MemoryStore {
        let copy = MemoryStore()
        let state = self.state.withLock { State(revision: $0.revision, values: $0.values, history: $0.history) }
        copy.state.withLock { $0 = state }
        return copy
    }

    private func check(_ keys: some Sequence<[UInt8]>) throws {
        guard let key = self.damaged.withLock({ damaged in keys.first { damaged.contains($0) } }) else { return }
        throw StoreError(.damaged, "the value of \"\(String(decoding: key, as: UTF8.self))\" is damaged")
    }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        try self.check([key])
        return try self.state.withLock { state in
            let values = try Self.values(of: state, at: revision)
            return ReadOutcome(value: values[key], revision: state.revision)
        }
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        try await eventually("the list must be let go") {
            self.heldPrefix.withLock { $0 }.map { !start.starts(with: $0.utf8) } ?? true
        }
        if let delay = self.delay.withLock({ $0 }), start.starts(with: Array(delay.prefix.utf8)) {
            try await Task.sleep(for: delay.time)
        }
        return try self.state.withLock { state in
            let values = try Self.values(of: state, at: revision)
            let found = values.keys
                .filter { !$0.lexicographicallyPrecedes(start) && $0.lexicographicallyPrecedes(end) }
                .sorted { $0.lexicographicallyPrecedes($1) }
                .compactMap { values[$0] }
            try self.check(found.map(\.key))
            let isBounded = limit > 0 && self.boundsPages.withLock { $0 }
            let shown = isBounded ? ListPage.bounded(Array(found.prefix(limit))) : found
            return ListPage(
                values: shown,
                revision: revision > 0 ? revision : state.revision,
                more: shown.count < found.count
            )
        }
    }

    func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64 {
        Int64(try await self.list(start: start, end: end, limit: 0, revision: revision).values.count)
    }

    func put(_ key: [UInt8], _ value: [UInt8], expectedModRevision: Int64?, lease: Int64) async throws -> PutOutcome {
        guard key.count + value.count <= Self.requestBytesMax else {
            throw StoreError(.requestTooLarge, "request is too large")
        }
        if let blocker = self.blocker.withLock({ $0 }) { throw StoreError(.noSpace, blocker) }
        try self.timingOut.withLock { name in
            guard key == Array((name ?? "").utf8) else { return }
            name = nil
            throw StoreError(.unavailable, "etcdserver: request timed out")
        }
        let isContested = self.contested.withLock { contested in
            guard let name = contested, key == Array(name.utf8) else { return false }
            contested = nil
            return true
        }
        return self.state.withLock { state in
            if isContested, let old = state.values[key] { Self.put(key, old.value, &state) }
            let old = state.values[key]
            if let expectedModRevision, (old?.modRevision ?? 0) != expectedModRevision {
                return .conflict(current: old, revision: state.revision)
            }
            Self.put(key, value, lease: lease, &state)
            return .stored(revision: state.revision)
        }
    }

    private static func put(_ key: [UInt8], _ value: [UInt8], lease: Int64 = 0, _ state: inout State) {
        let old = state.values[key]
        state.revision += 1
        let new = StoredValue(
            key: key,
            value: value,
            createRevision: old?.createRevision ?? state.revision,
            modRevision: state.revision,
            version: (old?.version ?? 0) + 1,
            lease: lease
        )
        state.values[key] = new
        Self.publish(StoreEvent(kind: .put, value: new, previous: old), &state)
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        self.damaged.withLock { _ = $0.remove(key) }
        return self.state.withLock { state in
            guard let old = state.values[key] else { return .absent(revision: state.revision) }
            if let expectedModRevision, old.modRevision != expectedModRevision {
                return .conflict(current: old, revision: state.revision)
            }
            state.revision += 1
            state.values[key] = nil
            let gone = StoredValue(key: key, value: [], createRevision: 0, modRevision: state.revision, version: 0)
            Self.publish(StoreEvent(kind: .delete, value: gone, previous: old), &state)
            if state.isFull { state.compacted = state.revision }
            return .deleted(previous: old, revision: state.revision)
        }
    }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        try self.state.withLock { state in
            let first = revision == 0 ? state.revision + 1 : revision
            if first <= state.compacted { throw StoreError(.compacted, "required revision has been compacted") }
            let watch = MemoryWatch(start: start, end: end, isSlow: start == state.slowPrefix)
            let missed = state.history.filter { $0.revision >= first && watch.covers($0) }
            watch.push(missed, revision: state.revision)
            state.watches.append(watch)
            return StoreWatch(source: watch)
        }
    }

    func currentRevision() async throws -> Int64 { self.state.withLock { $0.revision } }

    func compact(at revision: Int64) async throws {
        self.state.withLock { state in
            state.compacted = revision
            state.history.removeAll { $0.revision <= revision }
        }
    }

    func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        StoreLease(id: id, timeToLive: timeToLive)
    }

    func keepLeaseAlive(_ id: Int64) async throws -> StoreLease { throw StoreError(.leaseNotFound, "no leases here") }
    func revokeLease(_ id: Int64) async throws {}

    private static func publish(_ event: StoreEvent, _ state: inout State) {
        state.history.append(event)
        if event.value.key == state.laggingKey, event.previous != nil { return }
        var event = event
        if state.losesFormerValues { event.previous = nil }
        for watch in state.watches {
            // Those whom it does not concern have seen everything up to it, too.
            watch.push(watch.covers(event) ? [event] : [], revision: event.revision)
        }
    }

    /// The state at a revision, by undoing what came after.
    private static func values(of state: State, at revision: Int64) throws -> [[UInt8]: StoredValue] {
        guard revision > 0, revision != state.revision else { return state.values }
        if revision > state.revision { throw StoreError(.futureRevision, "future revision") }
        if revision < state.compacted { throw StoreError(.compacted, "compacted") }
        var values = state.values
        for event in state.history.reversed() where event.revision > revision {
            values[event.value.key] = event.previous
        }
        return values
    }
}
