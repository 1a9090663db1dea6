internal import Identity
internal import MVCC
internal import RPC
internal import Raft
internal import Transport

// Authentication and authorization of calls. This process's own calls to its member are not checked.
extension StoreMember {
    /// The caller's identity, as far as this member knows it yet; nil if the call has no credentials.
    ///
    /// Throws if the call has an unknown token, which `learn` may resolve.
    func stamp(of context: RPCContext) throws(StoreError) -> AuthStamp? {
        guard self.auth.isEnabled else { return nil }
        if let token = context.metadata.first("token") ?? context.metadata.first("authorization") {
            guard let stamp = self.auth.stamp(token: token) else { throw StoreError(AuthError.invalidToken) }
            return stamp
        }
        guard self.auth.configuration.trustsCommonNames, context.metadata.first("grpcgateway-accept") == nil,
            let certificate = context.peer.certificates.first
        else { return nil }
        do {
            let name = try X509Certificate(der: certificate).commonName
            return name.isEmpty ? nil : AuthStamp(user: name, revision: self.auth.table.revision)
        } catch {
            return nil
        }
    }

    /// True if identifying the caller needs no further lookup.
    func knows(_ context: RPCContext) -> Bool {
        do {
            _ = try self.stamp(of: context)
            return true
        } catch {
            return false
        }
    }

    /// The caller's identity, after resolving a token that is signed or was issued by another member.
    func identify(_ context: RPCContext) async throws -> AuthStamp? {
        do {
            return try self.stamp(of: context)
        } catch {
            guard error.code == .unauthenticated else { throw error }
            try await self.learn(context.metadata.first("token") ?? context.metadata.first("authorization") ?? "")
            return try self.stamp(of: context)
        }
    }

    private func learn(_ token: String) async throws {
        if let signed = self.auth.configuration.signedTokens {
            guard let (stamp, time) = await signed.verify(token) else { throw StoreError(AuthError.invalidToken) }
            return self.auth.learn(token, stamp, lasting: time)
        }
        // A token ends in the index of the entry that issued it, which this member may not have applied yet.
        guard let index = token.split(separator: ".").last.flatMap({ UInt64($0) }),
            index > self.status.now.appliedIndex.rawValue
        else { throw StoreError(AuthError.invalidToken) }
        try await self.linearize()
    }

    /// Throws unless the caller has root permissions.
    func requireRoot(_ context: RPCContext) async throws {
        guard self.auth.isEnabled else { return }
        let stamp = try await self.identify(context)
        do throws(AuthError) {
            try self.auth.table.requireRoot(stamp?.user)
        } catch {
            throw StoreError(error)
        }
    }

    /// Checks the caller's permissions and stamps the command with its identity for the log. The permissions are
    /// checked again when the command is applied.
    func authorizing(_ command: Command, _ context: @autoclosure () -> RPCContext) throws(StoreError) -> Command {
        guard self.auth.isEnabled else { return command }
        let context = context()
        var attempts = AuthAttempts()
        while true {
            let stamp = try self.stamp(of: context) ?? AuthStamp(user: "", revision: 0)
            do throws(AuthError) {
                // Leases are looked at when it is applied.
                try self.auth.table.require(command, stamp, leases: LeaseTable())
                return .authorized(stamp, command)
            } catch {
                // The auth revision may have changed between reading the stamp and the check.
                try attempts.retry(after: StoreError(error))
            }
        }
    }

    /// Proposes a command on behalf of this process, which has all permissions.
    /// - Parameter term: the term in which this member must be the leader; nil for any leader.
    func propose(_ command: Command, onlyIn term: Term? = nil) async throws -> CommandResult {
        if self.auth.isEnabled { return try await self.submit(.authorized(.own, command), onlyIn: term) }
        do {
            return try await self.submit(command, onlyIn: term)
        } catch let error as StoreError where error.message == EtcdText.userEmpty {
            // Authentication was enabled meanwhile, so the command now needs a stamp.
            return try await self.submit(.authorized(.own, command), onlyIn: term)
        }
    }

    /// Proposes a command on behalf of a caller.
    func propose(_ command: Command, for context: RPCContext) async throws -> CommandResult {
        var attempts = AuthAttempts()
        while true {
            _ = try await self.identify(context)
            do {
                return try await self.submit(try self.authorizing(command, context))
            } catch let error as StoreError {
                try attempts.retry(after: error)
            }
        }
    }

    /// Runs an authorized read for a caller, and repeats it if users or roles changed meanwhile.
    func reading<Value>(
        _ context: @autoclosure () -> RPCContext,
        check: (AuthTable, AuthStamp?) throws(AuthError) -> Void,
        _ body: () throws -> Value
    ) throws -> Value {
        guard self.auth.isEnabled else { return try body() }
        let context = context()
        var attempts = AuthAttempts()
        while true {
            let stamp = try self.stamp(of: context)
            let table = self.auth.table
            do throws(AuthError) {
                try check(table, stamp)
            } catch {
                try attempts.retry(after: StoreError(error))
                continue
            }
            let value = try body()
            if self.auth.table.revision == table.revision { return value }
            try attempts.retry(after: StoreError(AuthError.oldRevision))
        }
    }
}
