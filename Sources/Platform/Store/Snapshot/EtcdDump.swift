internal import MVCC
internal import Raft
internal import Storage

/// Exports a member's data as the buckets of an etcd database, which etcd 3.4 and later load as the same store.
///
/// The membership and the cluster version are left out: etcd's restore drops the former, and refuses a version newer
/// than its own.
struct EtcdDump {
    let view: KeyspaceView
    /// False to write only the present values, as if the store had just been compacted.
    var keepsHistory = true

    func write(to sink: some EtcdBucketSink) throws {
        try Self.bucket(EtcdBucket.alarm, of: sink)
        try Self.bucket(EtcdBucket.auth, of: sink) { try self.writeAuth(to: sink) }
        try Self.bucket(EtcdBucket.authRoles, of: sink) { try self.view.visitRoles { try sink.put($0, $1) } }
        try Self.bucket(EtcdBucket.authUsers, of: sink) { try self.view.visitUsers { try sink.put($0, $1) } }
        try Self.bucket(EtcdBucket.cluster, of: sink)
        try Self.bucket(EtcdBucket.key, of: sink) { try self.writeKeys(to: sink) }
        try Self.bucket(EtcdBucket.lease, of: sink) { try self.writeLeases(to: sink) }
        try Self.bucket(EtcdBucket.members, of: sink)
        try Self.bucket(EtcdBucket.membersRemoved, of: sink)
        try Self.bucket(EtcdBucket.meta, of: sink) { try self.writeMeta(to: sink) }
    }

    private static func bucket(
        _ name: [UInt8],
        of sink: some EtcdBucketSink,
        _ body: () throws -> Void = {}
    ) throws {
        sink.beginBucket(name)
        try body()
        try sink.endBucket()
    }

    private func writeKeys(to sink: some EtcdBucketSink) throws {
        guard self.keepsHistory else { return try self.writePresentKeys(to: sink) }
        try self.view.visitEtcdRecords(from: Revision(main: 0)) { record throws(MVCCError) in
            // The file marks the compaction as finished. Even a finished sweep leaves the version before a damaged one,
            // which would bring a deleted key back.
            if try self.view.isCompacted(record) { return true }
            do throws(StorageError) {
                try sink.put(record.key.encoded(), record.value)
            } catch {
                throw MVCCError(.storage, error.message, cause: error)
            }
            return true
        }
    }

    private func writePresentKeys(to sink: some EtcdBucketSink) throws {
        var revisions: [Revision] = []
        try self.view.visitHeads(in: KeyRange(key: [], rangeEnd: [0])) { _, head in
            if !head.isTombstone { revisions.append(head.modified) }
            return true
        }
        for revision in revisions.sorted() {
            try sink.put(EtcdRevisionKey(revision).encoded(), self.view.load(revision).encoded())
        }
    }

    private func writeLeases(to sink: some EtcdBucketSink) throws {
        try self.view.visitLeases { lease in
            var key: [UInt8] = []
            key.append(bigEndian: UInt64(bitPattern: lease.id))
            let stored = EtcdLease(id: lease.id, timeToLive: lease.timeToLive, remaining: lease.remaining)
            try sink.put(key, stored.encoded())
        }
    }

    private func writeAuth(to sink: some EtcdBucketSink) throws {
        let table = try self.view.auth()
        try sink.put(EtcdBucket.authEnabled, [table.isEnabled ? 1 : 0])
        var revision: [UInt8] = []
        revision.append(bigEndian: table.revision)
        try sink.put(EtcdBucket.authRevision, revision)
    }

    private func writeMeta(to sink: some EtcdBucketSink) throws {
        let applied = self.view.numbers.applied
        var index: [UInt8] = []
        index.append(bigEndian: applied.index.rawValue)
        try sink.put(EtcdBucket.consistentIndex, index)
        let compactRevision = self.keepsHistory ? self.view.compactRevision : self.view.currentRevision
        if compactRevision > 0 {
            let revision = EtcdRevisionKey(Revision(main: compactRevision)).encoded()
            try sink.put(EtcdBucket.finishedCompaction, revision)
            try sink.put(EtcdBucket.scheduledCompaction, revision)
        }
        var term: [UInt8] = []
        term.append(bigEndian: applied.term.rawValue)
        try sink.put(EtcdBucket.term, term)
    }
}
