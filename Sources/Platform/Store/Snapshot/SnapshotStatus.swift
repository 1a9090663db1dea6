internal import MVCC
internal import Storage

/// The result of `snapshot status` for a file.
package struct SnapshotStatus: Hashable, Sendable {
    /// The CRC-32C of all buckets' names, keys and values.
    package var hash: UInt32 = 0
    /// The revision of the last change.
    package var revision: Int64 = 0
    /// The number of keys in all buckets.
    package var totalKeys = 0
    /// The database size in bytes, without the trailing hash.
    package var totalBytes = 0

    /// Examines a file. As in etcd, a trailing hash is not checked by default.
    package init(path: String, checksHash: Bool = false) throws {
        let database = try EtcdDatabase(path: path, skipsHashCheck: !checksHash)
        self.totalBytes = database.file.size
        do {
            try self.examine(BoltWalk(database.file))
        } catch {
            throw SnapshotError(error)
        }
    }

    /// Returns only the `revision`, without reading or checking the rest of the file.
    package static func revision(at path: String) throws -> Int64 {
        let walk = BoltWalk(try EtcdDatabase(path: path, skipsHashCheck: true).file)
        var last: [UInt8]?
        do {
            try walk.visitBuckets { if $0 == EtcdBucket.key { last = try walk.lastKey(of: $1) } }
        } catch {
            throw SnapshotError(error)
        }
        guard let last else { return 0 }
        guard let key = EtcdRevisionKey(last.span) else { throw SnapshotError(.damaged, "the last key is no revision") }
        return key.revision.main
    }

    private mutating func examine(_ walk: BoltWalk) throws {
        var hash = Castagnoli()
        var status = self
        try walk.visitBuckets { name, bucket in
            hash.update(name)
            try walk.visit(bucket) { key, value, _ in
                hash.update(key)
                hash.update(value)
                status.totalKeys += 1
                guard name == EtcdBucket.key else { return }
                guard let revision = EtcdRevisionKey(key) else {
                    throw SnapshotError(.damaged, "key \(status.totalKeys) is not a revision")
                }
                status.revision = revision.revision.main
            }
        }
        status.hash = hash.value
        self = status
    }
}
