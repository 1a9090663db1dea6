/// The result of applying a command, identical on every member.
package enum CommandResult: Sendable {
    case operation(OperationResult)
    case compacted(Int64)
    case leaseGranted(id: Int64, timeToLive: Int64)
    case leaseRevoked(id: Int64)
    case leasesCheckpointed([LeaseCheckpoint])
    case memberSet(id: UInt64, record: [UInt8])
    /// The alarms that were raised, or that ended.
    case alarmsChanged([Alarm])
    case downgradeSet(String?)
    case authChanged(AuthChange)
    case authenticated(user: String, token: String)
    /// The command is not permitted, or is invalid for the current users and roles. Nothing was changed.
    case authRefused(AuthError)
    /// The command was refused and changed nothing. The exception is `.damaged`: the command was applied, but the data
    /// for its response cannot be read.
    case refused(MVCCError)
}
