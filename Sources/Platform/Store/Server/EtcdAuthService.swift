internal import MVCC
internal import RPC

/// The etcdserverpb.Auth service, which manages users and roles and authenticates clients.
///
/// The member that receives a password hashes it, so the log has only hashes.
struct EtcdAuthService: Sendable {
    private let member: StoreMember
    private let passwords: Passwords

    init(member: StoreMember) {
        self.member = member
        self.passwords = Passwords(cost: member.auth.configuration.bcryptCost)
    }

    func register(on router: GRPCRouter) {
        router.register(Etcd.AuthService.authEnable) { _, context in
            try await self.change(.enable, context)
            return Etcd.AuthEnableResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.authDisable) { _, context in
            try await self.change(.disable, context)
            return Etcd.AuthDisableResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.authStatus) { _, context in
            let table = try await self.tableForRoot(context)
            return Etcd.AuthStatusResponse { response in
                response.header = self.member.header()
                response.enabled = table.isEnabled
                response.authRevision = table.revision
            }
        }
        router.register(Etcd.AuthService.authenticate) { request, _ in try await self.authenticate(request) }
        self.registerUsers(on: router)
        self.registerRoles(on: router)
    }

    private func registerUsers(on router: GRPCRouter) {
        router.register(Etcd.AuthService.userAdd) { request, context in
            try await self.add(request, context)
            return Etcd.AuthUserAddResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.userGet) { request, context in try await self.user(request.name, context) }
        router.register(Etcd.AuthService.userList) { _, context in
            let table = try await self.tableForRoot(context)
            return Etcd.AuthUserListResponse { response in
                response.header = self.member.header()
                response.users = table.userNames
            }
        }
        router.register(Etcd.AuthService.userDelete) { request, context in
            try await self.change(.deleteUser(request.name), context)
            return Etcd.AuthUserDeleteResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.userChangePassword) { request, context in
            // Check the permission before the expensive hashing.
            try await self.member.requireRoot(context)
            let hash = try await self.passwords.hash(request.password)
            try await self.change(.changePassword(user: request.name, passwordHash: hash), context)
            return Etcd.AuthUserChangePasswordResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.userGrantRole) { request, context in
            try await self.change(.grantRole(user: request.user, role: request.role), context)
            return Etcd.AuthUserGrantRoleResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.userRevokeRole) { request, context in
            try await self.change(.revokeRole(user: request.name, role: request.role), context)
            return Etcd.AuthUserRevokeRoleResponse { $0.header = self.member.header() }
        }
    }

    private func registerRoles(on router: GRPCRouter) {
        router.register(Etcd.AuthService.roleAdd) { request, context in
            try await self.change(.addRole(request.name), context)
            return Etcd.AuthRoleAddResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.roleGet) { request, context in try await self.role(request.role, context) }
        router.register(Etcd.AuthService.roleList) { _, context in
            let table = try await self.tableForRoot(context)
            return Etcd.AuthRoleListResponse { response in
                response.header = self.member.header()
                response.roles = table.roleNames
            }
        }
        router.register(Etcd.AuthService.roleDelete) { request, context in
            try await self.change(.deleteRole(request.role), context)
            return Etcd.AuthRoleDeleteResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.roleGrantPermission) { request, context in
            guard request.hasPerm else { throw StoreError(AuthError.permissionNotGiven) }
            let permission = try AuthPermission(request.perm)
            try await self.change(.grantPermission(role: request.name, permission), context)
            return Etcd.AuthRoleGrantPermissionResponse { $0.header = self.member.header() }
        }
        router.register(Etcd.AuthService.roleRevokePermission) { request, context in
            let change = AuthChange.revokePermission(role: request.role, key: request.key, rangeEnd: request.rangeEnd)
            try await self.change(change, context)
            return Etcd.AuthRoleRevokePermissionResponse { $0.header = self.member.header() }
        }
    }

    // MARK: Changes

    private func change(_ change: AuthChange, _ context: RPCContext) async throws {
        _ = try await self.member.propose(.auth(change), for: context)
    }

    private func add(_ request: Etcd.AuthUserAddRequest, _ context: RPCContext) async throws {
        try await self.member.requireRoot(context)
        guard !request.name.isEmpty else { throw StoreError(AuthError.userEmpty) }
        let hasNoPassword = request.options.noPassword
        let hash = hasNoPassword ? [] : try await self.passwords.hash(request.password)
        let added = AuthChange.addUser(name: request.name, passwordHash: hash, hasNoPassword: hasNoPassword)
        try await self.change(added, context)
    }

    // MARK: Questions

    /// Returns the users and roles after a linearizable read. The caller must be root.
    private func tableForRoot(_ context: RPCContext) async throws -> AuthTable {
        try await self.member.linearize()
        try await self.member.requireRoot(context)
        return self.member.auth.table
    }

    /// Returns a user. Callers other than root may read only their own.
    private func user(_ name: String, _ context: RPCContext) async throws -> Etcd.AuthUserGetResponse {
        try await self.member.linearize()
        let table = self.member.auth.table
        let asking = try await self.member.identify(context)?.user
        if asking != name || name.isEmpty { try await self.member.requireRoot(context) }
        guard let user = table.user(name) else { throw StoreError(AuthError.userNotFound) }
        return Etcd.AuthUserGetResponse { response in
            response.header = self.member.header()
            response.roles = user.roles
        }
    }

    /// Returns a role. Callers other than root may read only the roles that they have.
    private func role(_ name: String, _ context: RPCContext) async throws -> Etcd.AuthRoleGetResponse {
        try await self.member.linearize()
        let table = self.member.auth.table
        let asking = try await self.member.identify(context)?.user
        let isOwn = asking.flatMap { table.user($0) }?.roles.contains(name) == true
        if !isOwn { try await self.member.requireRoot(context) }
        guard let role = table.role(name) else { throw StoreError(AuthError.roleNotFound) }
        let all = AuthPermission(.readWrite, key: [], rangeEnd: [0])
        return Etcd.AuthRoleGetResponse { response in
            response.header = self.member.header()
            // The root role has all permissions, whatever was granted to it.
            response.perm = (name == AuthUser.root ? [all] : role.permissions).map { EtcdAuth.Permission($0) }
        }
    }

    // MARK: Passwords

    private func authenticate(_ request: Etcd.AuthenticateRequest) async throws -> Etcd.AuthenticateResponse {
        guard self.member.auth.isEnabled else { throw StoreError(AuthError.notEnabled) }
        // An old password must not work on a member that has not applied the change yet.
        try await self.member.linearize()
        var matched: [UInt8]?
        var attempts = AuthAttempts()
        while true {
            let table = self.member.auth.table
            guard let user = table.user(request.name), !user.hasNoPassword else {
                throw StoreError(AuthError.authenticationFailed)
            }
            if matched != user.passwordHash {
                guard try await self.passwords.matches(request.password, user.passwordHash) else {
                    throw StoreError(AuthError.authenticationFailed)
                }
                matched = user.passwordHash
            }
            do {
                let token = try await self.token(AuthStamp(user: user.name, revision: table.revision))
                return Etcd.AuthenticateResponse { response in
                    response.header = self.member.header()
                    response.token = token
                }
            } catch let error as StoreError {
                // If users changed while the password was being checked, check it again.
                try attempts.retry(after: error)
            }
        }
    }

    /// Issues a token. Every member knows a simple token once it has applied its log entry.
    private func token(_ stamp: AuthStamp) async throws -> String {
        if let signed = self.member.auth.configuration.signedTokens { return try await signed.sign(stamp) }
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")
        // The system's random number generator is cryptographically secure.
        let random = String((0..<16).compactMap { _ in letters.randomElement() })
        guard case .authenticated(_, let token) = try await self.member.propose(.authenticate(stamp, token: random))
        else { throw StoreError(.corrupt, "unexpected apply result type") }
        return token
    }
}
