internal import MVCC
internal import Storage

extension StoreMember {
    /// The number of records scanned per batch while a watch catches up.
    private static let recordsMax = 1_000

    /// A watch of changes that are there, or to come.
    func makeWatch(_ range: KeyRange, from revision: Int64) throws -> HubWatch {
        let compactRevision = try self.view().compactRevision
        guard revision <= 0 || revision >= compactRevision else {
            throw StoreError(.compacted, EtcdText.compacted, compactRevision: compactRevision)
        }
        return self.makeUncheckedWatch(range, from: revision)
    }

    /// A watch that finds out when it gets there whether the changes are still there. What the hub no longer has, it
    /// reads from the disk.
    func makeUncheckedWatch(_ range: KeyRange, from revision: Int64) -> HubWatch {
        HubWatch(range: range, from: revision, hub: self.hub, metrics: self.status.metrics) { [state = self.state] in
            try Self.changes(from: $1, in: $0, state)
        }
    }

    private static func changes(
        from cursor: Int64,
        in range: KeyRange,
        _ state: StateFile
    ) throws -> (events: [ChangeEvent], next: Int64) {
        let view: KeyspaceView
        do {
            view = try state.view()
        } catch {
            throw StoreError(storage: error)
        }
        do {
            return try view.changes(from: cursor, in: range, recordsMax: Self.recordsMax)
        } catch {
            // Who can not be told what happened has to look at what there is, as if it had been compacted away.
            if error.code == .damaged {
                throw StoreError(.compacted, EtcdText.compacted, compactRevision: view.currentRevision)
            }
            throw StoreError(error, compactRevision: view.compactRevision)
        }
    }
}
