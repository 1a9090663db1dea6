internal import Core
internal import Store
internal import Synchronization

/// The store as ordinary requests see it. Their writes enter the history's journal. Their reads of old revisions fail
/// when they would in Kubernetes, although the store keeps those revisions for longer.
struct RecordedStore: StoreLayer {
    private static let roomTimeout = Duration.seconds(20)
    private static let roomInterval = Duration.milliseconds(20)

    let history: StoreHistory

    var base: any KeyValueStore { self.history.store }

    func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        try await self.base.get(key, revision: self.recent(revision))
    }

    func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        try await self.base.list(start: start, end: end, limit: limit, revision: self.recent(revision))
    }

    func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64? {
        try await self.base.show(start: start, end: end, revision: self.recent(revision), skipping: isSkipped, body)
    }

    func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        try await self.base.watch(start: start, end: end, from: self.recent(revision))
    }

    func put(_ key: [UInt8], _ value: [UInt8], expectedModRevision: Int64?, lease: Int64) async throws -> PutOutcome {
        try await self.history.growth.awaitCompactor(beforeWriting: value.count)
        let outcome = try await self.makingRoom {
            try await self.base.put(key, value, expectedModRevision: expectedModRevision, lease: lease)
        }
        if case .stored(let revision) = outcome { self.history.record(key, revision: revision, written: value.count) }
        return outcome
    }

    func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        let outcome = try await self.base.delete(key, expectedModRevision: expectedModRevision)
        if case .deleted(_, let revision) = outcome { self.history.record(key, revision: revision, written: 0) }
        return outcome
    }

    func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        try await self.makingRoom { try await self.base.grantLease(id: id, timeToLive: timeToLive) }
    }

    /// Repeats a write that a full store has refused, for as long as the store has old versions to drop. No compactor
    /// can keep up with every writer, and the present needs the space more than the past does.
    private func makingRoom<Outcome>(for write: () async throws -> Outcome) async throws -> Outcome {
        let clock = self.history.clock
        var firstRejection: Instant?
        while true {
            do {
                return try await write()
            } catch let error as StoreError where error.code == .noSpace {
                let since = firstRejection ?? clock.steady()
                firstRejection = since
                guard clock.steady() - since < Self.roomTimeout, try await self.base.makeRoom() else { throw error }
                try await clock.sleep(for: Self.roomInterval)
            }
        }
    }

    private func recent(_ revision: Int64) throws(StoreError) -> Int64 {
        let horizon = self.history.horizon.load(ordering: .relaxed)
        guard revision > 0, revision < horizon else { return revision }
        throw StoreError(.compacted, "required revision has been compacted", compactRevision: horizon)
    }
}
