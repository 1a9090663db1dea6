internal import MVCC
package import Raft

/// A copy of a state in its own file, which one member sends to another as a snapshot.
package struct StateCopy: Sendable {
    /// The file.
    package let path: String
    /// The last log entry that the state contains.
    package let applied: (index: LogIndex, term: Term)
    /// The membership as of that entry; nil for a sole member that never had a peer.
    package let membership: Membership?
}

extension StateFile {
    /// Writes a consistent copy of the state to a new file, while changes go on. Blocks for as long as the disk takes.
    package func copy(to path: String) throws(StorageError) -> StateCopy {
        try self.environment.copy(to: path)
        return try Self.examineCopy(at: path)
    }

    /// Validates a copy and returns its metadata. Throws if it is corrupt.
    package static func examineCopy(at path: String) throws(StorageError) -> StateCopy {
        let environment = try Self.openCopy(at: path)
        let trees = try environment.openExistingTrees(["numbers"])
        guard let numbers = trees["numbers"] else { throw .corrupt(path, at: 0, "not a database snapshot") }
        let transaction = try environment.read()
        let stored = transaction.with(KeyspaceView.numbersKey, in: numbers) { StateNumbers($0) }
        guard case .found(let values?) = stored else { throw .corrupt(path, at: 0, "not a database snapshot") }
        let membership = transaction.with(KeyspaceView.membershipKey, in: numbers) { bytes in
            Membership(encoded: bytes.withUnsafeBufferPointer { Array($0) })
        }
        switch membership {
        case .found(let membership?):
            return StateCopy(path: path, applied: values.applied, membership: membership)
        case .absent:
            return StateCopy(path: path, applied: values.applied, membership: nil)
        case .found(nil), .failed:
            throw .corrupt(path, at: 0, "the membership is corrupt")
        }
    }

    /// Atomically replaces the whole state with a copy's contents: a crash leaves the old or the new state.
    ///
    /// Open views continue to see the old state. Call it on the writer thread.
    /// - Parameter applied: the last entry that the copy is said to contain. It is refused if it has another one, or if
    ///   its revision is below this state's.
    package func replace(withCopyAt path: String, applied: (index: LogIndex, term: Term)) throws(StorageError) {
        let source = try Self.openCopy(at: path)
        let sourceTrees = try source.openExistingTrees(StateTrees.names)
        let reading = try source.read()
        let change = try self.change()
        let former = change.currentRevision
        change.forgetCounts()
        for (name, tree) in zip(StateTrees.names, self.trees.all) {
            try change.transaction.clear(tree)
            guard let sourceTree = sourceTrees[name] else { continue }
            try Self.copy(sourceTree, of: reading, to: tree, of: change.transaction)
        }
        try change.reloadNumbers()
        guard change.numbers.applied == applied, change.currentRevision >= former else {
            throw .corrupt(path, at: 0, "the snapshot does not continue this state to entry \(applied.index)")
        }
        try change.setSnapshotEnd(index: applied.index, term: applied.term)
        try change.commit()
        try self.countKeys()
    }

    private static func copy(
        _ source: LMDBEnvironment.Tree,
        of reading: LMDBTransaction,
        to target: LMDBEnvironment.Tree,
        of writing: LMDBTransaction
    ) throws(StorageError) {
        let failure = try reading.visit(source, from: []) { key, value throws(StorageError) in
            let key = key.withUnsafeBufferPointer { Array($0) }
            try writing.put(key, value.withUnsafeBufferPointer { Array($0) }, in: target, isLast: true)
            return true
        }
        if let failure { throw failure }
    }

    private static func openCopy(at path: String) throws(StorageError) -> LMDBEnvironment {
        try LMDBInspection.check(ForeignFile.open(path), path: path)
        return try LMDBEnvironment(
            path: path,
            sizeMax: 64 << 30,
            readersMax: 8,
            treesMax: Self.treesMax,
            isReadOnly: true
        )
    }
}
