package import MVCC

/// A consistent view of the applied state. Used by one thread at a time.
package class KeyspaceView: KeyspaceReader {
    let transaction: LMDBTransaction
    let trees: StateTrees
    let heads: HeadTree
    let history: CountsHistory
    let damage: DamageReport

    /// Revisions, and how far the log is applied.
    package internal(set) var numbers: StateNumbers

    package var currentRevision: Int64 { self.numbers.currentRevision }
    package var compactRevision: Int64 { self.numbers.compactRevision }

    /// The key counts of this view; nil if later commits have pushed them out of the history.
    package var counts: KeyCounts? { self.history.counts(of: self.transaction.id) }

    init(
        transaction: LMDBTransaction,
        trees: StateTrees,
        history: CountsHistory,
        damage: DamageReport
    ) throws(StorageError) {
        self.transaction = transaction
        self.trees = trees
        self.history = history
        self.damage = damage
        self.heads = HeadTree(transaction: transaction, tree: trees.heads, damage: damage)
        self.numbers = try Self.readNumbers(transaction, trees)
    }

    static func readNumbers(_ transaction: LMDBTransaction, _ trees: StateTrees) throws(StorageError) -> StateNumbers {
        let stored = transaction.with(Self.numbersKey, in: trees.numbers) { StateNumbers($0) }
        switch stored {
        case .found(let numbers?): return numbers
        case .found(nil): throw StorageError(.corrupt, "the database metadata is corrupt")
        case .absent: return StateNumbers()
        case .failed(let error): throw error
        }
    }

    /// True if no read has failed; otherwise bytes returned earlier may be gone by now.
    package var isIntact: Bool { self.transaction.isIntact }

    /// The number of keys, including tombstones that are not compacted yet.
    package func keyCount() throws(StorageError) -> Int {
        try self.transaction.count(self.trees.heads)
    }

    /// The number of key revisions retained.
    package func recordCount() throws(StorageError) -> Int {
        try self.transaction.count(self.trees.records)
    }

    static let numbersKey = Array("numbers".utf8)

    package func head(of key: [UInt8]) throws(MVCCError) -> KeyHead? {
        try self.heads.head(of: key)
    }

    package func visitHeads(
        in range: KeyRange,
        _ body: (Span<UInt8>, KeyHead) throws(MVCCError) -> Bool
    ) throws(MVCCError) {
        try self.heads.visit(range, body)
    }

    package func withRecord<Result>(
        at revision: Revision,
        _ body: (Span<UInt8>) throws(MVCCError) -> Result
    ) throws(MVCCError) -> Result? {
        // The lookup is not generic, which would cost a search for its metadata with each record.
        var result: Result?
        let key = Self.key(of: revision)
        let lookup: LMDBLookup<Void> = try self.transaction.with(key.span.bytes, in: self.trees.records) {
            bytes throws(MVCCError) in
            guard RecordChecksum.holds(for: bytes, at: revision) else { throw self.damageError(of: revision) }
            result = try body(bytes)
        }
        if case .failed(let error) = lookup { throw MVCCError(error) }
        return result
    }

    package func visitRecords(
        from start: Revision,
        _ body: (Revision, Span<UInt8>) throws(MVCCError) -> Bool
    ) throws(MVCCError) {
        let failure = try self.transaction.visit(self.trees.records, from: Self.encode(start)) {
            key,
            value throws(MVCCError) in
            guard key.count == 12 else { throw MVCCError(.corrupt, "a stored revision is corrupt") }
            let main = Int64(bitPattern: key.bigEndian64(at: 0))
            let revision = Revision(main: main, sub: Int32(bitPattern: key.bigEndian32(at: 8)))
            if RecordChecksum.holds(for: value, at: revision) { return try body(revision, value) }
            let damageError = self.damageError(of: revision)
            do throws(MVCCError) {
                return try body(revision, value.extracting(0..<0))
            } catch {
                throw error.code == .corrupt ? damageError : error
            }
        }
        if let failure { throw MVCCError(failure) }
    }

    /// The leases as they are stored, with the keys attached to them.
    package func leases() throws(MVCCError) -> LeaseTable {
        var leases = LeaseTable()
        var isEmpty = true
        let failure = try self.transaction.visit(self.trees.leases, from: []) { key, value throws(MVCCError) in
            let lease = try StoredLease(key: key, value: value)
            leases.grant(lease.id, timeToLive: lease.timeToLive, remaining: lease.remaining)
            isEmpty = false
            return true
        }
        if let failure { throw MVCCError(failure) }
        guard !isEmpty else { return leases }
        try self.visitHeads(in: KeyRange(key: [], rangeEnd: [0])) { key, head throws(MVCCError) in
            if head.lease != 0 { leases.move(key.withUnsafeBufferPointer { Array($0) }, from: 0, to: head.lease) }
            return true
        }
        return leases
    }

    static func encode(_ revision: Revision) -> [UInt8] {
        let key = Self.key(of: revision)
        return key.span.withUnsafeBytes { Array($0) }
    }

    /// A record's key: the main revision in eight bytes and the sub-revision in four, big-endian.
    private static func key(of revision: Revision) -> InlineArray<3, UInt32> {
        [
            UInt32(truncatingIfNeeded: revision.main >> 32).bigEndian,
            UInt32(truncatingIfNeeded: revision.main).bigEndian, UInt32(bitPattern: revision.sub).bigEndian,
        ]
    }
}

extension MVCCError {
    /// A failure of the storage, as MVCC passes it on.
    init(_ error: StorageError) {
        self.init(error.code == .corrupt ? .corrupt : .storage, error.message, cause: error)
    }
}
