extension Applier {
    /// Changes users and roles.
    mutating func apply(_ change: AuthChange) throws(MVCCError) -> CommandResult {
        let records: [AuthRecord]
        do {
            records = try self.auth.apply(change)
        } catch {
            return .authRefused(error)
        }
        for record in records { try self.space.setAuthRecord(record) }
        return .authChanged(change)
    }

    /// Authenticates a user whose password was verified at the auth revision `stamp.revision`.
    func authenticate(_ stamp: AuthStamp, token: String) -> CommandResult {
        guard self.auth.isEnabled else { return .authRefused(.notEnabled) }
        guard self.auth.revision == stamp.revision else { return .authRefused(.oldRevision) }
        guard self.auth.user(stamp.user) != nil else { return .authRefused(.authenticationFailed) }
        return .authenticated(user: stamp.user, token: token)
    }

    /// True if a command needs a user but has none: the member that accepted it did not know yet that authentication is
    /// enabled.
    func isNobodys(_ command: Command) -> Bool {
        guard self.auth.isEnabled else { return false }
        switch command {
        case .put, .delete, .transaction, .revokeLease, .auth: return true
        case .compact, .grantLease, .checkpointLeases, .setMember, .alarm, .setDowngrade, .authenticate, .authorized,
            .bumpRevision:
            return false
        }
    }

    /// The authorization error for a user's command; nil if it is permitted.
    func denial(of command: Command, by stamp: AuthStamp) -> AuthError? {
        if stamp == .own { return nil }
        do {
            try self.auth.require(command, stamp, leases: self.leases)
            return nil
        } catch {
            return error
        }
    }
}
