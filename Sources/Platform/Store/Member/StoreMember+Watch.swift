internal import MVCC
internal import Storage

extension StoreMember {
    /// The number of records scanned per batch while a watch catches up.
    private static let recordsMax = 1_000

    /// Creates a watch from a past or future revision. Throws `.compacted` if that revision is gone.
    func makeWatch(_ range: KeyRange, from revision: Int64) throws -> HubWatch {
        let compactRevision = try self.view().compactRevision
        guard revision <= 0 || revision >= compactRevision else {
            throw StoreError(.compacted, EtcdText.compacted, compactRevision: compactRevision)
        }
        return self.makeUncheckedWatch(range, from: revision)
    }

    /// Creates a watch without checking for compaction, which it detects when it reads. It reads changes that the hub
    /// no longer has from the disk.
    func makeUncheckedWatch(_ range: KeyRange, from revision: Int64) -> HubWatch {
        HubWatch(range: range, from: revision, hub: self.hub, metrics: self.status.metrics) {
            try self.changes(from: $1, in: $0)
        }
    }

    private func changes(from cursor: Int64, in range: KeyRange) throws -> (events: [ChangeEvent], next: Int64) {
        let view = try self.view()
        do {
            return try view.changes(
                from: cursor,
                in: range,
                recordsMax: Self.recordsMax,
                weightMax: WatchHub.batchWeightMax
            )
        } catch {
            // A watcher that cannot get a damaged event must relist, as after a compaction.
            if error.code == .damaged {
                throw StoreError(.compacted, EtcdText.compacted, compactRevision: view.currentRevision)
            }
            throw StoreError(error, compactRevision: view.compactRevision)
        }
    }
}
