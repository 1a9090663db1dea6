internal import CLMDB

/// A transaction of an `LMDBEnvironment`: a consistent view, which a write transaction may change.
///
/// It is not `Sendable`; use it from one thread at a time. Bytes passed to a closure are valid only inside it.
/// Releasing the last reference aborts the transaction and drops uncommitted changes.
final class LMDBTransaction {
    typealias Tree = LMDBEnvironment.Tree

    private let environment: LMDBEnvironment
    private var transaction: OpaquePointer?
    private let pageFaults: UInt32

    init(takingOwnershipOf transaction: OpaquePointer, environment: LMDBEnvironment) {
        self.transaction = transaction
        self.environment = environment
        self.pageFaults = environment.pageFaults
    }

    deinit {
        if let transaction { mdb_txn_abort(transaction) }
    }

    /// The transaction ID of the state that a reader sees, or that a writer will commit.
    var id: Int { self.transaction.map { Int(mdb_txn_id($0)) } ?? 0 }

    /// True if no page read has failed since the transaction began; otherwise bytes that it returned may be gone by
    /// now.
    var isIntact: Bool { self.environment.pageFaults == self.pageFaults }

    /// Makes the changes visible to others.
    func commit() throws(StorageError) {
        precondition(self.transaction != nil, "a transaction is committed once")
        // Changes that may be based on unreadable pages must not be committed.
        try self.check(self.environment.call { 0 }, "commit")
        let open = self.transaction
        self.transaction = nil
        try self.check(self.environment.call { mdb_txn_commit(open) }, "commit")
    }

    /// Calls `body` with the value stored under a key. Returns `.absent` if there is none.
    func with<Result, Failure: Error>(
        _ key: [UInt8],
        in tree: Tree,
        _ body: (Span<UInt8>) throws(Failure) -> Result
    ) throws(Failure) -> LMDBLookup<Result> {
        try self.with(key.span.bytes, in: tree, body)
    }

    /// Calls `body` with the value stored under a key that is given as a span, which needs no allocation.
    func with<Result, Failure: Error>(
        _ key: RawSpan,
        in tree: Tree,
        _ body: (Span<UInt8>) throws(Failure) -> Result
    ) throws(Failure) -> LMDBLookup<Result> {
        var value = MDB_val()
        let result = key.withUnsafeBytes { bytes in
            var key = MDB_val(mv_size: bytes.count, mv_data: UnsafeMutableRawPointer(mutating: bytes.baseAddress))
            return self.environment.call { mdb_get(self.transaction, tree.rawValue, &key, &value) }
        }
        switch result {
        case 0: return .found(try body(Self.buffer(value).span))
        case MDB_NOTFOUND: return .absent
        default: return .failed(self.failure(result, "read"))
        }
    }

    /// Stores a value. Pass `isLast` if the key is greater than all others, which makes the write faster.
    func put(_ key: [UInt8], _ value: [UInt8], in tree: Tree, isLast: Bool = false) throws(StorageError) {
        let flags = isLast ? UInt32(MDB_APPEND) : 0
        let result = self.call(key) { key in
            Self.withValue(value) { value in mdb_put(self.transaction, tree.rawValue, &key, &value, flags) }
        }
        try self.check(result, "write")
    }

    /// Appends a value of `count` bytes, which `fill` writes in place. The key must be greater than all others.
    func append(
        _ key: [UInt8],
        count: Int,
        to tree: Tree,
        _ fill: (UnsafeMutableRawBufferPointer) -> Void
    ) throws(StorageError) {
        var value = MDB_val(mv_size: count, mv_data: nil)
        let flags = UInt32(MDB_APPEND | MDB_RESERVE)
        let result = self.call(key) { key in mdb_put(self.transaction, tree.rawValue, &key, &value, flags) }
        try self.check(result, "write")
        fill(UnsafeMutableRawBufferPointer(start: value.mv_data, count: count))
    }

    /// Removes a key if it is there.
    func remove(_ key: [UInt8], from tree: Tree) throws(StorageError) {
        let result = self.call(key) { key in mdb_del(self.transaction, tree.rawValue, &key, nil) }
        if result != MDB_NOTFOUND { try self.check(result, "remove") }
    }

    /// Removes all keys of a tree.
    func clear(_ tree: Tree) throws(StorageError) {
        try self.check(self.environment.call { mdb_drop(self.transaction, tree.rawValue, 0) }, "clear")
    }

    /// Visits keys and values from `start` on, in order, until `body` returns false.
    func visit<Failure: Error>(
        _ tree: Tree,
        from start: [UInt8],
        _ body: (Span<UInt8>, Span<UInt8>) throws(Failure) -> Bool
    ) throws(Failure) -> StorageError? {
        var opened: OpaquePointer?
        var result = self.environment.call { mdb_cursor_open(self.transaction, tree.rawValue, &opened) }
        defer { if let opened { mdb_cursor_close(opened) } }
        guard result == 0, let cursor = opened else { return self.failure(result, "open cursor") }
        var key = MDB_val()
        var value = MDB_val()
        result = start.withUnsafeBytes { bytes in
            key = MDB_val(mv_size: bytes.count, mv_data: UnsafeMutableRawPointer(mutating: bytes.baseAddress))
            return self.environment.call {
                mdb_cursor_get(cursor, &key, &value, start.isEmpty ? MDB_FIRST : MDB_SET_RANGE)
            }
        }
        while result == 0 {
            guard try body(Self.buffer(key).span, Self.buffer(value).span) else { return nil }
            result = self.environment.call { mdb_cursor_get(cursor, &key, &value, MDB_NEXT) }
        }
        return result == MDB_NOTFOUND ? nil : self.failure(result, "iterate")
    }

    /// The number of bytes in the file that are free for reuse.
    func freeSize() throws(StorageError) -> Int {
        var pages = 0
        // Tree 0 lists the free pages; each value begins with how many it lists, as a word.
        let failure = self.visit(Tree(rawValue: 0), from: []) { _, value in
            let count = value.count < 8 ? 0 : value.withUnsafeBytes { $0.loadUnaligned(as: UInt.self) }
            pages += Int(count)
            return true
        }
        if let failure { throw failure }
        var stat = MDB_stat()
        try self.check(self.environment.call { mdb_stat(self.transaction, 0, &stat) }, "examine")
        return pages * Int(stat.ms_psize)
    }

    /// The number of keys in a tree.
    func count(_ tree: Tree) throws(StorageError) -> Int {
        var stat = MDB_stat()
        try self.check(self.environment.call { mdb_stat(self.transaction, tree.rawValue, &stat) }, "examine")
        return stat.ms_entries
    }

    private func check(_ result: Int32, _ call: String) throws(StorageError) {
        try LMDBEnvironment.check(result, call: call, path: self.environment.path)
    }

    private func failure(_ result: Int32, _ call: String) -> StorageError {
        do throws(StorageError) {
            try self.check(result, call)
            return StorageError(.inputOutput, "\(call) \(self.environment.path)")
        } catch {
            return error
        }
    }

    private func call(_ key: [UInt8], _ body: (inout MDB_val) -> Int32) -> Int32 {
        Self.withValue(key) { key in self.environment.call { body(&key) } }
    }

    private static func withValue(_ bytes: [UInt8], _ body: (inout MDB_val) -> Int32) -> Int32 {
        bytes.withUnsafeBytes { buffer in
            // LMDB only reads through it, though its type does not say so.
            var value = MDB_val(mv_size: buffer.count, mv_data: UnsafeMutableRawPointer(mutating: buffer.baseAddress))
            return body(&value)
        }
    }

    private static func buffer(_ value: MDB_val) -> UnsafeBufferPointer<UInt8> {
        UnsafeBufferPointer(start: value.mv_data?.assumingMemoryBound(to: UInt8.self), count: value.mv_size)
    }
}

/// The result of a lookup.
enum LMDBLookup<Value> {
    case found(Value)
    case absent
    case failed(StorageError)
}
