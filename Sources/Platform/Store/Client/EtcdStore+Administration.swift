internal import RPC

// The calls of `etcdctl member` and `etcdctl snapshot save`.
extension EtcdStore {
    /// The members, as a quorum confirms them.
    package func members() async throws -> [Etcd.Member] {
        try await self.read(Etcd.ClusterService.memberList, Etcd.MemberListRequest { $0.linearizable = true }).members
    }

    /// The status of the member that answers, which needs no quorum.
    package func status() async throws -> Etcd.StatusResponse {
        try await self.read(Etcd.MaintenanceService.status, Etcd.StatusRequest())
    }

    /// Adds a member that does not count towards the quorum until it is promoted; returns all members.
    package func addLearner(peerURL: String) async throws -> [Etcd.Member] {
        let request = Etcd.MemberAddRequest {
            $0.peerURLs = [peerURL]
            $0.isLearner = true
        }
        return try await self.write(Etcd.ClusterService.memberAdd, request).members
    }

    /// Removes a member; refused where the rest would have no quorum.
    package func removeMember(id: UInt64) async throws {
        _ = try await self.write(Etcd.ClusterService.memberRemove, Etcd.MemberRemoveRequest { $0.id = id })
    }

    /// Passes a snapshot to `receive`, chunk by chunk; its last 32 bytes are the SHA-256 of the others.
    package func snapshot(to receive: ([UInt8]) throws -> Void) async throws {
        // A stream cannot be repeated, so this call moves on to a server that answers.
        _ = try await self.status()
        let chunks = self.endpoints.pick().client.serverStream(Etcd.MaintenanceService.snapshot, Etcd.SnapshotRequest())
        for try await chunk in chunks { try receive(chunk.blob) }
    }
}
