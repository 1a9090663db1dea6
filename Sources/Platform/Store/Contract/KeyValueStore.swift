/// The API server's storage backend: an ordered, revisioned, watchable map of bytes with etcd's revision semantics.
///
/// There are three implementations: `StoreMember` (in this process), `EtcdStore` (any etcd v3 server over gRPC) and
/// `CachedStore` (a cache in front of that). Reads also accept the `ReadRevision` constants as a revision. Every method
/// throws `StoreError`.
package protocol KeyValueStore: Sendable {
    /// The value of `key` at `revision` (0: the newest), and the revision of the store at which it was read.
    ///
    /// Throws `.compacted` or `.futureRevision` when `revision` is not (or not any more) known.
    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome

    /// Returns up to `limit` (0: all) values with `start` <= key < `end`, in key order, at `revision` (0: the newest).
    /// A store may also bound a limited page by `ListPage.bytesMax`, so it can have fewer values although `more` is
    /// true.
    ///
    /// To read on, ask again from the last key plus a zero byte, at the page's revision. An empty `end` means
    /// the one key `start`; an `end` of one zero byte means all keys from `start` on.
    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage

    /// Calls `body` with each value that `list` would return, without copying it, until `body` returns false. The spans
    /// are valid only during the call.
    /// - Parameter isSkipped: is asked first; the value of a key that it skips is not even loaded.
    /// - Returns: the revision that was read; nil if this store cannot read values in place, so that `list` is needed.
    func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64?

    /// Counts the keys in the range at `revision` (0: the latest), without reading their values.
    func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64

    /// Stores `value` if the key's mod revision is `expectedModRevision` (0: must not exist, nil: whatever it is).
    func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64?,
        lease: Int64
    ) async throws -> PutOutcome

    /// Deletes the key if its mod revision is `expectedModRevision` (nil: whatever it is).
    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome

    /// Every change in the range with a revision of at least `revision` (0: from now on), in order, without a gap.
    ///
    /// Throws `.compacted`, here or while iterating, when the events asked for are gone: list again and start there.
    /// The watch ends when it is cancelled, when its last copy goes away or with the task that iterates.
    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch

    /// The newest revision, linearizable.
    func currentRevision() async throws -> Int64

    /// The reason why the store currently rejects writes, though it may serve reads: a full disk or an alarm. Nil if it
    /// accepts them, or if only a write would tell.
    var writeBlocker: String? { get }

    /// Works towards room for a write that was refused with `.noSpace`, by dropping all old versions.
    /// - Returns: true if the write is worth repeating; false if this store cannot free any more space by itself.
    func makeRoom() async throws -> Bool

    /// Forgets what is only needed to read at revisions below `revision`.
    func compact(at revision: Int64) async throws

    /// Makes a lease that lapses `timeToLive` seconds after its last renewal. `id` 0: the store chooses.
    func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease

    /// Renews a lease. Throws `.leaseNotFound` when it has lapsed.
    func keepLeaseAlive(_ id: Int64) async throws -> StoreLease

    /// Ends a lease and deletes the keys attached to it.
    func revokeLease(_ id: Int64) async throws
}

extension KeyValueStore {
    package var writeBlocker: String? { nil }

    package func makeRoom() async throws -> Bool { false }

    package func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64? { nil }

    /// Passes over all values with `start` <= key < `end`, in key order, as they are at a revision.
    /// - Returns: that revision.
    @discardableResult
    package func visit(
        start: [UInt8],
        end: [UInt8],
        at revision: Int64 = ReadRevision.newest,
        _ body: (StoredValue) throws -> Void
    ) async throws -> Int64 {
        var next = start
        var revision = revision
        while true {
            let page = try await self.list(start: next, end: end, limit: 1_000, revision: revision)
            if revision == ReadRevision.newest { revision = page.revision }
            for value in page.values { try body(value) }
            guard page.more, let last = page.values.last else { return revision }
            next = last.key + [0]
            // Reads from a member in this process never suspend.
            await Task.yield()
        }
    }

    /// The newest value of `key`.
    package func get(_ key: [UInt8]) async throws -> ReadOutcome {
        try await self.get(key, revision: 0)
    }

    /// Creates or replaces `key` without a lease.
    package func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64? = nil
    ) async throws -> PutOutcome {
        try await self.put(key, value, expectedModRevision: expectedModRevision, lease: 0)
    }
}
