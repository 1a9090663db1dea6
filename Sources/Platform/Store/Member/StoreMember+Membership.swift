internal import Raft
internal import Storage
internal import Synchronization

// The membership as the process that embeds a member sees and changes it. Changes are passed on to the leader.
extension StoreMember {
    /// The members as far as this one has applied the log, by ascending ID.
    package var members: [Etcd.Member] { self.memberTable.members }

    /// True while this member is the Raft leader and can act as one. In a multi-member cluster, a member that is
    /// stalled by a full disk drops all messages, so it would not learn that the others have elected a new leader.
    package var isLeader: Bool {
        let status = self.status.now
        return status.isLeader && (status.isSole || !status.isDiskFull)
    }

    /// True while this member knows of a leader.
    package var hasLeader: Bool { self.status.now.leader != nil }

    /// True while a full disk stalls this member's writes.
    package var isDiskFull: Bool { self.status.isDiskFull }

    /// The pace of this member's disk.
    package var syncPace: SyncPace { self.status.metrics.pace.withLock { $0 } }

    /// The revision that this member has applied. It needs no quorum, and so may be behind the cluster's.
    package var appliedRevision: Int64 { self.header().revision }

    /// Makes this member a voter if it is a learner, and gives it these peer URLs. Needs a quorum; throws
    /// `learnerNotReady` until it has caught up.
    package func becomeVoter(peerURLs: [String]) async throws {
        try await self.linearize()
        guard let own = self.memberTable.member(NodeID(self.memberID)) else { return }
        let service = EtcdClusterService(member: self)
        if own.peerURLs != peerURLs {
            let request = Etcd.MemberUpdateRequest {
                $0.id = own.id
                $0.peerURLs = peerURLs
            }
            _ = try await self.asLeader(StorePeer.PeerService.updateMember, request: request) {
                try await service.update(request)
            }
        }
        guard own.isLearner else { return }
        let request = Etcd.MemberPromoteRequest { $0.id = own.id }
        _ = try await self.asLeader(StorePeer.PeerService.promoteMember, request: request) {
            try await service.promote(request)
        }
    }

    /// Removes another member; only the leader can.
    package func removeMember(id: UInt64) async throws { _ = try await self.change(.remove(NodeID(id))) }

    /// True if another member answers at its peer URL.
    package func reaches(memberID id: UInt64) async -> Bool {
        let peer = self.network?.peer(NodeID(id))
        return (try? await peer?.call(StorePeer.PeerService.members, Etcd.MemberListRequest())) != nil
    }

    /// Hands leadership to another voter, so that this member's end costs the others no election timeout. Best effort.
    /// - Parameter isEligible: says whether a voter may be the next leader.
    package func resign(to isEligible: (Etcd.Member) -> Bool = { _ in true }) async {
        for other in self.members where other.id != self.memberID && !other.isLearner && isEligible(other) {
            guard self.status.now.isLeader else { return }
            try? await self.transferLeadership(to: NodeID(other.id))
        }
    }
}
