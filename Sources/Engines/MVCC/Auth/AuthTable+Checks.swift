// The authorization checks. While authentication is disabled, everything is allowed.
extension AuthTable {
    /// Throws unless the user has the root role. A nil or empty `user` means that the request is anonymous.
    package func requireRoot(_ user: String?) throws(AuthError) {
        guard self.isEnabled else { return }
        guard let user, !user.isEmpty else { throw .userEmpty }
        guard self.user(user)?.isRoot == true else { throw .permissionDenied }
    }

    /// Throws unless the user was authenticated at the current auth revision and may read the whole range.
    package func requireReading(_ range: KeyRange, _ stamp: AuthStamp?) throws(AuthError) {
        guard self.isEnabled else { return }
        let user = try self.current(stamp)
        guard self.mayRead(range, user) else { throw .permissionDenied }
    }

    /// Throws unless the user was authenticated at the current auth revision and may write the whole range.
    package func requireWriting(_ range: KeyRange, _ stamp: AuthStamp?) throws(AuthError) {
        guard self.isEnabled else { return }
        let user = try self.current(stamp)
        guard self.mayWrite(range, user) else { throw .permissionDenied }
    }

    /// Throws unless the user may do all reads and writes in both branches of a transaction. The comparisons are not
    /// evaluated to pick a branch, because the response would reveal their result.
    package func require(
        _ transaction: Transaction,
        _ stamp: AuthStamp?,
        leases: LeaseTable
    ) throws(AuthError) {
        guard self.isEnabled else { return }
        for comparison in transaction.comparisons { try self.requireReading(comparison.range, stamp) }
        for operation in transaction.success + transaction.failure {
            switch operation {
            case .range(let query): try self.requireReading(query.range, stamp)
            case .put(let operation): try self.require(operation, by: stamp, leases: leases)
            case .delete(let operation): try self.require(operation, stamp)
            case .transaction(let nested): try self.require(nested, stamp, leases: leases)
            }
        }
    }

    /// Throws unless the user may run the command.
    package func require(_ command: Command, _ stamp: AuthStamp, leases: LeaseTable) throws(AuthError) {
        guard self.isEnabled else { return }
        switch command {
        case .put(let operation): try self.require(operation, by: stamp, leases: leases)
        case .delete(let operation): try self.require(operation, stamp)
        case .transaction(let transaction): try self.require(transaction, stamp, leases: leases)
        case .revokeLease(let id): try self.requireWriting(keysOf: id, stamp, leases)
        case .auth: try self.requireRoot(self.current(stamp))
        case .authorized(let inner, let command): try self.require(command, inner, leases: leases)
        case .compact, .grantLease, .checkpointLeases, .setMember, .alarm, .setDowngrade, .authenticate, .bumpRevision:
            break
        }
    }

    private func require(_ put: PutOperation, by stamp: AuthStamp?, leases: LeaseTable) throws(AuthError) {
        let range = KeyRange(key: put.key)
        try self.requireWriting(range, stamp)
        // A user who may not revoke a lease must not attach more keys to it.
        try self.requireWriting(keysOf: put.lease, stamp, leases)
        if put.wantsPrevious { try self.requireReading(range, stamp) }
    }

    private func require(_ delete: DeleteOperation, _ stamp: AuthStamp?) throws(AuthError) {
        try self.requireWriting(delete.range, stamp)
        if delete.wantsPrevious { try self.requireReading(delete.range, stamp) }
    }

    private func requireWriting(keysOf lease: Int64, _ stamp: AuthStamp?, _ leases: LeaseTable) throws(AuthError) {
        guard lease != 0 else { return }
        for key in leases.keys(of: lease) { try self.requireWriting(KeyRange(key: key), stamp) }
    }

    /// Returns the stamp's user name. Throws if it is empty or the stamp is older than the current auth revision.
    private func current(_ stamp: AuthStamp?) throws(AuthError) -> String {
        guard let stamp, !stamp.user.isEmpty else { throw .userEmpty }
        guard stamp.revision >= self.revision else { throw .oldRevision }
        return stamp.user
    }
}
