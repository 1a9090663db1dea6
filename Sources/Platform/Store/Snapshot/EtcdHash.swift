internal import MVCC
internal import Storage

/// etcd's hashes of what a store holds: members that hold the same give the same number.
enum EtcdHash {
    /// Computes HashKV: the hash of the data at `revision` and of the retained history up to it.
    ///
    /// At or below the compact revision, only records that are live at `revision` count, because members may differ in
    /// how much of the rest they have removed. As in etcd, if no key exists at `revision`, all retained records count.
    static func history(_ view: some KeyspaceReader, upTo revision: Int64) throws(MVCCError) -> UInt32 {
        var hash = Castagnoli()
        hash.update(EtcdBucket.key)
        let isEmpty = try !Self.hasKeys(view, at: revision)
        try view.visitEtcdRecords(from: Revision(main: 0)) { record throws(MVCCError) in
            guard record.key.revision.main <= revision else { return false }
            if record.key.revision.main <= view.compactRevision {
                // Older etcds remove a deletion at the compact revision itself: it never counts.
                guard !record.key.isTombstone, try !view.isCompacted(record) else { return true }
                if !isEmpty {
                    let last = try view.lastChange(of: record.userKey(), at: revision)
                    guard last?.revision == record.key.revision else { return true }
                }
            }
            hash.update(record.key.encoded())
            hash.update(record.value)
            return true
        }
        return hash.value
    }

    /// Computes Hash: the hash of all buckets, without the applied index and term.
    static func database(_ view: KeyspaceView) throws -> UInt32 {
        let sink = HashSink()
        try EtcdDump(view: view).write(to: sink)
        return sink.hash.value
    }

    private static func hasKeys(_ view: some KeyspaceReader, at revision: Int64) throws(MVCCError) -> Bool {
        var found = false
        try view.visitHeads(in: KeyRange(key: [0], rangeEnd: [0])) { _, head throws(MVCCError) in
            if let last = try view.lastChange(before: head, at: revision) { found = !last.isTombstone }
            return !found
        }
        return found
    }

    private final class HashSink: EtcdBucketSink {
        private(set) var hash = Castagnoli()
        private var bucket: [UInt8] = []

        func beginBucket(_ name: [UInt8]) {
            self.bucket = name
            self.hash.update(name)
        }

        func put(_ key: [UInt8], _ value: [UInt8]) {
            guard self.bucket != EtcdBucket.meta || (key != EtcdBucket.consistentIndex && key != EtcdBucket.term)
            else { return }
            self.hash.update(key)
            self.hash.update(value)
        }

        func endBucket() {}
    }
}
