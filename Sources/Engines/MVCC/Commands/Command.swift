/// A command in the Raft log: every change to the replicated state is one of these.
package enum Command: Hashable, Sendable {
    case put(PutOperation)
    case delete(DeleteOperation)
    case transaction(Transaction)
    /// Discards the history that only revisions below this one need.
    case compact(Int64)
    /// Skips ahead to this revision, or else to the next one, and compacts everything before it.
    case bumpRevision(to: Int64)
    case grantLease(id: Int64, timeToLive: Int64)
    case revokeLease(id: Int64)
    /// Checkpoints the remaining TTLs of leases, so that they survive a leader change.
    case checkpointLeases([LeaseCheckpoint])
    /// Publishes a member's own record, which is opaque here.
    case setMember(id: UInt64, record: [UInt8])
    case alarm(AlarmChange)
    /// Sets the target version of a cluster downgrade; nil means no downgrade.
    case setDowngrade(String?)
    case auth(AuthChange)
    /// Grants the user a token that starts with `token`. The password was verified at the stamp's auth revision.
    case authenticate(AuthStamp, token: String)
    /// A command on behalf of a user. It is refused if users or roles have changed since the stamp's auth revision.
    indirect case authorized(AuthStamp, Command)
}
