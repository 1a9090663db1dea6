/// A view that can be changed; it sees its own changes. All of them become visible to others together.
package protocol KeyspaceWriter: KeyspaceReader {
    /// Sets the newest revision.
    func setCurrentRevision(_ revision: Int64) throws(MVCCError)
    /// Sets the oldest revision that may be read.
    func setCompactRevision(_ revision: Int64) throws(MVCCError)
    /// Sets a key's newest state, in place of `old`.
    func setHead(_ head: KeyHead, of key: [UInt8], replacing old: KeyHead?) throws(MVCCError)
    /// Removes the index entry of a key, which must be a tombstone.
    func removeHead(of key: [UInt8]) throws(MVCCError)
    /// Adds a record; revisions come in ascending order.
    func append(_ record: RevisionRecord, at revision: Revision) throws(MVCCError)
    /// Removes a record if it is there.
    func removeRecord(at revision: Revision) throws(MVCCError)
    /// Adds or replaces a lease with its remaining TTL; 0 means the full TTL.
    func setLease(_ id: Int64, timeToLive: Int64, remaining: Int64) throws(MVCCError)
    /// Removes a lease.
    func removeLease(_ id: Int64) throws(MVCCError)
    /// Stores the record of a cluster member; the record is empty once the member is removed.
    func setMemberRecord(_ record: [UInt8], of id: UInt64) throws(MVCCError)
    /// Stores or deletes a user or a role, or stores the auth settings.
    func setAuthRecord(_ record: AuthRecord) throws(MVCCError)
    /// Stores the active alarms.
    func setAlarms(_ alarms: AlarmSet) throws(MVCCError)
    /// Stores the target version of a cluster downgrade; nil means no downgrade.
    func setDowngrade(_ target: String?) throws(MVCCError)
}
