internal import MVCC
internal import Storage
internal import Synchronization

extension StoreMember: KeyValueStore {
    package func get(_ key: [UInt8], revision: Int64) async throws -> ReadOutcome {
        let revision = try await self.prepareRead(at: revision)
        let view = try self.view()
        let value = try Self.evaluate(view) { view throws(MVCCError) in try view.value(of: key, at: revision) }
        return ReadOutcome(value: value.map { StoredValue($0) }, revision: view.currentRevision)
    }

    package func list(start: [UInt8], end: [UInt8], limit: Int, revision: Int64) async throws -> ListPage {
        let revision = try await self.prepareRead(at: revision)
        var query = RangeQuery(KeyRange(key: start, rangeEnd: end), limit: Int64(limit), revision: revision)
        if limit > 0 { query.bytesMax = ListPage.bytesMax }
        query.countsAll = false
        let result = try self.range(query)
        return ListPage(
            values: result.values.map { StoredValue($0) },
            revision: revision > 0 ? revision : result.revision,
            more: result.more
        )
    }

    package func show(
        start: [UInt8],
        end: [UInt8],
        revision: Int64,
        skipping isSkipped: (_ key: Span<UInt8>, _ modRevision: Int64) -> Bool,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ modRevision: Int64) -> Bool
    ) async throws -> Int64? {
        let revision = try await self.prepareRead(at: revision)
        self.status.metrics.ranges.add(1, ordering: .relaxed)
        return try Self.evaluate(self.view()) { view throws(MVCCError) in
            try view.visitValues(in: KeyRange(key: start, rangeEnd: end), at: revision, skipping: isSkipped, body)
        }
    }

    package func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64 {
        let revision = try await self.prepareRead(at: revision)
        var query = RangeQuery(KeyRange(key: start, rangeEnd: end), revision: revision)
        query.countOnly = true
        return try self.range(query).count
    }

    package func put(
        _ key: [UInt8],
        _ value: [UInt8],
        expectedModRevision: Int64?,
        lease: Int64
    ) async throws -> PutOutcome {
        try Self.check(key)
        let put = PutOperation(key: key, value: value, lease: lease)
        guard let expectedModRevision else {
            let result = try await self.proposeOperation(.put(put))
            return .stored(revision: result.revision)
        }
        let result = try await self.change(key, expectedModRevision: expectedModRevision, operation: .put(put))
        switch result {
        case .changed(_, let revision): return .stored(revision: revision)
        case .unchanged(let current, let revision): return .conflict(current: current, revision: revision)
        }
    }

    package func delete(_ key: [UInt8], expectedModRevision: Int64?) async throws -> DeleteOutcome {
        try Self.check(key)
        let delete = DeleteOperation(KeyRange(key: key), wantsPrevious: true)
        guard let expectedModRevision else {
            let result = try await self.proposeOperation(.delete(delete))
            guard let previous = Self.deleted(key, by: result) else { return .absent(revision: result.revision) }
            return .deleted(previous: previous, revision: result.revision)
        }
        switch try await self.change(key, expectedModRevision: expectedModRevision, operation: .delete(delete)) {
        case .changed(let previous?, let revision): return .deleted(previous: previous, revision: revision)
        case .changed(nil, let revision), .unchanged(nil, let revision): return .absent(revision: revision)
        case .unchanged(let current?, let revision): return .conflict(current: current, revision: revision)
        }
    }

    package func watch(start: [UInt8], end: [UInt8], from revision: Int64) async throws -> StoreWatch {
        StoreWatch(source: try self.makeWatch(KeyRange(key: start, rangeEnd: end), from: revision))
    }

    package func currentRevision() async throws -> Int64 {
        try await self.linearize()
        return try self.view().currentRevision
    }

    package var writeBlocker: String? {
        if self.status.isDiskFull { return "the disk is full: writes are blocked until space is freed" }
        // A damaged value stops nobody from writing.
        return self.status.alarms.all.first.map { "the alarm \($0.kind.name) is raised: writes are refused" }
    }

    package func compact(at revision: Int64) async throws {
        _ = try await self.propose(.compact(revision))
    }

    package func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        guard timeToLive <= Self.leaseSecondsMax else { throw StoreError(.leaseTooLong, EtcdText.leaseTooLong) }
        let id = id == 0 ? Int64.random(in: 1 ... .max) : id
        let seconds = max(timeToLive, Self.leaseSecondsMin)
        _ = try await self.propose(.grantLease(id: id, timeToLive: seconds))
        return StoreLease(id: id, timeToLive: seconds)
    }

    package func keepLeaseAlive(_ id: Int64) async throws -> StoreLease {
        let renewal = StorePeer.LeaseRenewal { $0.id = id }
        let remainder = try await self.asLeader(StorePeer.PeerService.renewLease, request: renewal) {
            let seconds = try await self.renewLease(id)
            return StorePeer.LeaseRemainder { $0.ttl = seconds }
        }
        let timeToLive = remainder.ttl
        guard timeToLive > 0 else { throw StoreError(.leaseNotFound, EtcdText.leaseNotFound) }
        return StoreLease(id: id, timeToLive: timeToLive)
    }

    package func revokeLease(_ id: Int64) async throws {
        _ = try await self.propose(.revokeLease(id: id))
    }

    // MARK: Parts

    /// etcd's limits on leases.
    static let leaseSecondsMax: Int64 = 9_000_000_000
    static let leaseSecondsMin: Int64 = 2
    /// etcd's limit on a request, without what gRPC adds.
    static let requestBytesMax = 1_572_864

    /// The result of a conditional write.
    private enum ChangeResult {
        case changed(previous: StoredValue?, revision: Int64)
        case unchanged(current: StoredValue?, revision: Int64)
    }

    /// Waits for what a read has to see; returns the revision to read at, 0 for the newest that is here.
    private func prepareRead(at revision: Int64) async throws -> Int64 {
        if revision == ReadRevision.recent { return 0 }
        // The data at a revision that this member has applied no longer changes.
        if revision > 0, try self.view().currentRevision >= revision { return revision }
        try await self.linearize()
        return revision
    }

    /// Evaluates a read on the newest state.
    func range(_ query: RangeQuery) throws -> RangeResult {
        self.status.metrics.ranges.add(1, ordering: .relaxed)
        return try Self.evaluate(self.view()) { view throws(MVCCError) in try view.range(query) }
    }

    static func evaluate<Result>(
        _ view: KeyspaceView,
        _ body: (KeyspaceView) throws(MVCCError) -> Result
    ) throws -> Result {
        do {
            return try body(view)
        } catch {
            throw StoreError(error, compactRevision: view.compactRevision)
        }
    }

    func proposeOperation(_ command: Command) async throws -> OperationResult {
        try self.operation(in: try await self.propose(command))
    }

    /// Extracts the result of a keyspace operation.
    func operation(in result: CommandResult) throws(StoreError) -> OperationResult {
        guard case .operation(let result) = result else {
            throw StoreError(.corrupt, "unexpected apply result type")
        }
        return result
    }

    private func change(
        _ key: [UInt8],
        expectedModRevision: Int64,
        operation: Operation
    ) async throws -> ChangeResult {
        let range = KeyRange(key: key)
        let transaction = Transaction(
            comparisons: [Comparison(range, .equal, .modRevision(expectedModRevision))],
            success: [operation],
            failure: [.range(RangeQuery(range))]
        )
        let result = try await self.proposeOperation(.transaction(transaction))
        guard case .transaction(let succeeded, let results, let revision) = result else {
            throw StoreError(.corrupt, "unexpected apply result type")
        }
        switch results.first {
        case .range(let found)? where !succeeded:
            return .unchanged(current: found.values.first.map { StoredValue($0) }, revision: revision)
        case .delete?:
            return .changed(previous: results.first.flatMap { Self.deleted(key, by: $0) }, revision: revision)
        case .range, .put, .transaction, nil:
            return .changed(previous: nil, revision: revision)
        }
    }

    /// The value removed by a single-key delete; nil if there was none. Of a damaged value only the key is known.
    private static func deleted(_ key: [UInt8], by result: OperationResult) -> StoredValue? {
        guard case .delete(let count, let previous, _) = result, count > 0 else { return nil }
        return StoredValue(previous.first ?? KeyValue(key: key, modRevision: 0))
    }

    private static func check(_ key: [UInt8]) throws {
        guard !key.isEmpty else { throw StoreError(.invalidRequest, EtcdText.emptyKey) }
    }
}
