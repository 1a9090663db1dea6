internal import MVCC

extension StateFile {
    /// Counts the keys there are, for the first time. An index of keys that is damaged is made anew.
    func countKeysOrRebuild() throws(StorageError) {
        do throws(StorageError) {
            try self.countKeys()
        } catch {
            guard error.code == .corrupt else { throw error }
            try self.rebuildIndex()
            try self.countKeys()
        }
    }

    /// Makes the index of keys from the records, the newest of which says for each key all that the index does.
    private func rebuildIndex() throws(StorageError) {
        let change = try self.change()
        change.forgetCounts()
        try change.transaction.clear(self.trees.heads)
        do throws(MVCCError) {
            try change.visitRecords(from: Revision(main: 0)) { revision, bytes throws(MVCCError) in
                let value = try RevisionRecord(bytes).keyValue
                let head = KeyHead(
                    modified: revision,
                    createRevision: value.createRevision,
                    version: value.version,
                    lease: value.lease
                )
                try change.setHead(head, of: value.key, replacing: nil)
                return true
            }
        } catch {
            throw StorageError(error)
        }
        try change.commit()
    }
}

extension StorageError {
    /// Converts an MVCC error: to its underlying storage error, or else to corruption.
    init(_ error: MVCCError) {
        self = (error.cause as? StorageError) ?? StorageError(.corrupt, error.message)
    }
}
