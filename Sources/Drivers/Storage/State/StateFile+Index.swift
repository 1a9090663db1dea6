internal import MVCC

extension StateFile {
    /// Computes the initial key counts. A damaged key index is rebuilt.
    func countKeysOrRebuild() throws(StorageError) {
        do throws(StorageError) {
            try self.countKeys()
        } catch {
            guard error.code == .corrupt else { throw error }
            try self.rebuildIndex()
            try self.countKeys()
        }
    }

    /// Rebuilds the key index from the records. A key's newest record has all that its index entry needs.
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
