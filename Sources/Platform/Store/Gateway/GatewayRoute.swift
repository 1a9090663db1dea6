internal import RPC

/// A path of the gateway, and the method behind it.
struct GatewayRoute: Sendable {
    /// The method's streaming type, which decides how errors are reported.
    enum Kind: Sendable {
        case unary, serverStream, bidirectional
    }

    /// The path without its version: "kv/range".
    let path: String
    /// The method: "/etcdserverpb.KV/Range".
    let method: String
    let kind: Kind
    let request: MessageSchema
    let response: MessageSchema

    init<Request, Response>(_ path: String, _ method: RPCMethod<Request, Response>) {
        self.path = path
        self.method = method.path
        self.kind = method.clientStreaming ? .bidirectional : method.serverStreaming ? .serverStream : .unary
        self.request = Request.schema
        self.response = Response.schema
    }
}

extension GatewayRoute {
    /// The path prefixes; the second is from etcd before 3.4 and still in use.
    private static let prefixes = ["/v3/", "/v3beta/"]

    /// The route of a request's path; nil where there is none.
    static func of(_ path: some StringProtocol) -> GatewayRoute? {
        guard let prefix = Self.prefixes.first(where: { path.utf8.starts(with: $0.utf8) }) else { return nil }
        return Self.all[String(path.dropFirst(prefix.count))]
    }

    private static let all = Dictionary(
        uniqueKeysWithValues: (Self.keys + Self.maintenance + Self.access).map { ($0.path, $0) }
    )

    private static let keys = [
        GatewayRoute("kv/range", Etcd.KVService.range),
        GatewayRoute("kv/put", Etcd.KVService.put),
        GatewayRoute("kv/deleterange", Etcd.KVService.deleteRange),
        GatewayRoute("kv/txn", Etcd.KVService.txn),
        GatewayRoute("kv/compaction", Etcd.KVService.compact),
        GatewayRoute("watch", Etcd.WatchService.watch),
        GatewayRoute("lease/grant", Etcd.LeaseService.leaseGrant),
        GatewayRoute("lease/keepalive", Etcd.LeaseService.leaseKeepAlive),
        GatewayRoute("lease/revoke", Etcd.LeaseService.leaseRevoke),
        GatewayRoute("kv/lease/revoke", Etcd.LeaseService.leaseRevoke),
        GatewayRoute("lease/timetolive", Etcd.LeaseService.leaseTimeToLive),
        GatewayRoute("kv/lease/timetolive", Etcd.LeaseService.leaseTimeToLive),
        GatewayRoute("lease/leases", Etcd.LeaseService.leaseLeases),
        GatewayRoute("kv/lease/leases", Etcd.LeaseService.leaseLeases),
        GatewayRoute("lock/lock", EtcdLock.LockService.lock),
        GatewayRoute("lock/unlock", EtcdLock.LockService.unlock),
        GatewayRoute("election/campaign", EtcdElection.ElectionService.campaign),
        GatewayRoute("election/proclaim", EtcdElection.ElectionService.proclaim),
        GatewayRoute("election/leader", EtcdElection.ElectionService.leader),
        GatewayRoute("election/observe", EtcdElection.ElectionService.observe),
        GatewayRoute("election/resign", EtcdElection.ElectionService.resign),
    ]

    private static let maintenance = [
        GatewayRoute("cluster/member/add", Etcd.ClusterService.memberAdd),
        GatewayRoute("cluster/member/remove", Etcd.ClusterService.memberRemove),
        GatewayRoute("cluster/member/update", Etcd.ClusterService.memberUpdate),
        GatewayRoute("cluster/member/list", Etcd.ClusterService.memberList),
        GatewayRoute("cluster/member/promote", Etcd.ClusterService.memberPromote),
        GatewayRoute("maintenance/alarm", Etcd.MaintenanceService.alarm),
        GatewayRoute("maintenance/status", Etcd.MaintenanceService.status),
        GatewayRoute("maintenance/defragment", Etcd.MaintenanceService.defragment),
        GatewayRoute("maintenance/hash", Etcd.MaintenanceService.hash),
        GatewayRoute("maintenance/hashkv", Etcd.MaintenanceService.hashKV),
        GatewayRoute("maintenance/snapshot", Etcd.MaintenanceService.snapshot),
        GatewayRoute("maintenance/transfer-leadership", Etcd.MaintenanceService.moveLeader),
        GatewayRoute("maintenance/downgrade", Etcd.MaintenanceService.downgrade),
    ]

    private static let access = [
        GatewayRoute("auth/enable", Etcd.AuthService.authEnable),
        GatewayRoute("auth/disable", Etcd.AuthService.authDisable),
        GatewayRoute("auth/status", Etcd.AuthService.authStatus),
        GatewayRoute("auth/authenticate", Etcd.AuthService.authenticate),
        GatewayRoute("auth/user/add", Etcd.AuthService.userAdd),
        GatewayRoute("auth/user/get", Etcd.AuthService.userGet),
        GatewayRoute("auth/user/list", Etcd.AuthService.userList),
        GatewayRoute("auth/user/delete", Etcd.AuthService.userDelete),
        GatewayRoute("auth/user/changepw", Etcd.AuthService.userChangePassword),
        GatewayRoute("auth/user/grant", Etcd.AuthService.userGrantRole),
        GatewayRoute("auth/user/revoke", Etcd.AuthService.userRevokeRole),
        GatewayRoute("auth/role/add", Etcd.AuthService.roleAdd),
        GatewayRoute("auth/role/get", Etcd.AuthService.roleGet),
        GatewayRoute("auth/role/list", Etcd.AuthService.roleList),
        GatewayRoute("auth/role/delete", Etcd.AuthService.roleDelete),
        GatewayRoute("auth/role/grant", Etcd.AuthService.roleGrantPermission),
        GatewayRoute("auth/role/revoke", Etcd.AuthService.roleRevokePermission),
    ]
}
