package import MVCC
package import Raft

/// A write transaction on the applied state. It sees its own changes; other views see them after the commit.
package final class KeyspaceChange: KeyspaceView, KeyspaceWriter {
    /// The counts as they are after what was changed so far.
    private var changedCounts: KeyCounts?

    package override var counts: KeyCounts? { self.changedCounts }

    override init(
        transaction: LMDBTransaction,
        trees: StateTrees,
        history: CountsHistory,
        damage: DamageReport
    ) throws(StorageError) {
        try super.init(transaction: transaction, trees: trees, history: history, damage: damage)
        self.changedCounts = history.counts(of: transaction.id - 1)
    }

    /// Discards the key counts, because the keys are about to be changed directly in the trees.
    func forgetCounts() {
        self.changedCounts = nil
    }

    /// Commits the change. The object must not be used afterwards.
    package func commit() throws(StorageError) {
        precondition(self.numbers.isConsistent, "the state is committed with \(self.numbers)")
        try self.transaction.put(Self.numbersKey, self.numbers.encoded(), in: self.trees.numbers)
        self.history.note(self.changedCounts, of: self.transaction.id)
        try self.transaction.commit()
    }

    /// Reloads `numbers` after they were written directly to the tree.
    func reloadNumbers() throws(StorageError) {
        self.numbers = try Self.readNumbers(self.transaction, self.trees)
    }

    package func setCurrentRevision(_ revision: Int64) {
        precondition(revision >= self.currentRevision, "revision \(revision) after \(self.currentRevision)")
        self.numbers.currentRevision = revision
    }

    package func setCompactRevision(_ revision: Int64) {
        precondition(revision >= self.compactRevision, "compaction at \(revision) after \(self.compactRevision)")
        self.numbers.compactRevision = revision
    }

    /// Records the revision up to which compacted records have been removed.
    package func setSweptRevision(_ revision: Int64) {
        self.numbers.sweptRevision = revision
    }

    /// Records the last applied log entry. It is committed together with that entry's changes.
    package func setApplied(index: LogIndex, term: Term) {
        self.numbers.applied = (index, term)
    }

    package func setHead(_ head: KeyHead, of key: [UInt8], replacing old: KeyHead?) throws(MVCCError) {
        try self.heads.set(head, of: key)
        try self.changedCounts?.didSet(head, of: key, replacing: old, in: self)
    }

    package func removeHead(of key: [UInt8]) throws(MVCCError) {
        try self.heads.remove(key)
        self.changedCounts?.didRemove(key)
    }

    package func append(_ record: RevisionRecord, at revision: Revision) throws(MVCCError) {
        do throws(StorageError) {
            try self.transaction.append(Self.encode(revision), count: record.encodedCount, to: self.trees.records) {
                record.encode(into: $0)
                RecordChecksum.seal($0, at: revision)
            }
        } catch {
            throw MVCCError(error)
        }
    }

    package func removeRecord(at revision: Revision) throws(MVCCError) {
        try self.transaction.delete(Self.encode(revision), from: self.trees.records)
    }

    package func setLease(_ id: Int64, timeToLive: Int64, remaining: Int64) throws(MVCCError) {
        let value = StoredLease(id: id, timeToLive: timeToLive, remaining: remaining)
        try self.transaction.store(Self.encode(id), value.encoded(), in: self.trees.leases)
    }

    package func removeLease(_ id: Int64) throws(MVCCError) {
        try self.transaction.delete(Self.encode(id), from: self.trees.leases)
    }

    package func setMemberRecord(_ record: [UInt8], of id: UInt64) throws(MVCCError) {
        do throws(StorageError) {
            try self.setMemberRecord(record, of: NodeID(id))
        } catch {
            throw MVCCError(error)
        }
    }

    private static func encode(_ number: Int64) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: UInt64(bitPattern: number))
        return bytes
    }
}

extension LMDBTransaction {
    /// Calls `put` and converts its error to an `MVCCError`.
    func store(_ key: [UInt8], _ value: [UInt8], in tree: Tree) throws(MVCCError) {
        do throws(StorageError) {
            try self.put(key, value, in: tree)
        } catch {
            throw MVCCError(error)
        }
    }

    /// Calls `remove` and converts its error to an `MVCCError`.
    func delete(_ key: [UInt8], from tree: Tree) throws(MVCCError) {
        do throws(StorageError) {
            try self.remove(key, from: tree)
        } catch {
            throw MVCCError(error)
        }
    }
}
