internal import Logging
internal import MVCC
internal import RPC
internal import Raft

// The operations of a member in a multi-member cluster.
extension StoreMember {
    /// Returns once a read of this member's state sees everything that was acknowledged, anywhere, before the call.
    ///
    /// A sole member needs nothing for it: it acknowledges only what is applied. Otherwise a majority confirms that
    /// the leader still leads (Raft dissertation §6.4), and this member applies what it had committed by then.
    func linearize() async throws {
        if self.seesEverything { return }
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            self.linearize { continuation.resume(with: $0) }
        }
    }

    /// Calls `respond` once a read is linearizable. It runs on one of the store's threads and must not block.
    func linearize(_ respond: @escaping @Sendable (Result<Void, StoreError>) -> Void) {
        let answer = PendingAnswer(respond)
        if !self.logInbox.put(.read(id: self.numbers.draw(), answer)) { answer.respond(.failure(self.rejection())) }
    }

    /// True if a linearizable read has nothing to wait for.
    var seesEverything: Bool {
        let status = self.status.now
        return status.failure == nil && status.seesEverything
    }

    /// Queues a message from a peer. Returns false if this member has stopped.
    func receive(_ message: RaftMessage) -> Bool {
        self.logInbox.put(.receive(message))
    }

    /// Changes the membership, if this member is the leader.
    func change(_ edit: MemberEdit) async throws -> [Etcd.Member] {
        let id = self.numbers.draw()
        return try await withCheckedThrowingContinuation { continuation in
            let answer = PendingAnswer<[Etcd.Member]> { continuation.resume(with: $0) }
            let request = MembershipRequest(id: id, edit: edit, answer: answer)
            if !self.logInbox.put(.changeMembership(request)) { answer.respond(.failure(self.rejection())) }
        }
    }

    /// Hands leadership to another voter; returns once that one leads.
    func transferLeadership(to target: NodeID) async throws {
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            let answer = PendingAnswer<Void> { continuation.resume(with: $0) }
            if !self.logInbox.put(.transferLeadership(to: target, answer)) {
                answer.respond(.failure(self.rejection()))
            }
        }
    }

    /// Runs `body` if this member is the leader, and otherwise forwards the request to the leader.
    func asLeader<Request, Response>(
        _ method: RPCMethod<Request, Response>,
        request: Request,
        _ body: () async throws -> Response
    ) async throws -> Response {
        let status = self.status.now
        if let failure = status.failure { throw failure }
        if status.isLeader { return try await body() }
        guard let leader = status.leader, let peer = self.network?.peer(leader) else {
            throw StoreError(.unavailable, EtcdText.noLeader)
        }
        return try await peer.call(method, request)
    }

    /// Renews a lease on the leader and returns its TTL; 0 if it has expired or does not exist.
    ///
    /// A former leader must not renew, because the new one may have revoked the lease or may expire it earlier. This
    /// member must lead in the same term throughout; otherwise another leader may have confirmed the read.
    func renewLease(_ id: Int64) async throws -> Int64 {
        let before = self.status.now
        guard before.isLeader else { throw StoreError(.notLeader, EtcdText.notLeader) }
        try await self.linearize()
        let after = self.status.now
        guard after.isLeader, after.term == before.term else { throw StoreError(.notLeader, EtcdText.notLeader) }
        guard let renewal = self.clocks.renew(id) else { return 0 }
        if let checkpoint = renewal.checkpoint {
            // Reset the checkpoint, so that the next leader also counts from now. That works only in this term: a
            // leader that has already started uses the remaining TTL, and would learn of this too late.
            let end = Command.checkpointLeases([LeaseCheckpoint(id: id, remaining: 0)])
            _ = try await self.propose(end, onlyIn: before.term)
            self.clocks.didEnd(checkpoint, of: id)
        }
        return renewal.timeToLive
    }

    /// Returns the ID for a member that is added now.
    func makeMemberID(peerURLs: [String]) -> NodeID {
        let seconds = self.epochClock.secondsSinceEpoch()
        return MemberNumbers.member(peerURLs: peerURLs, token: self.token, seconds: seconds)
    }

    /// Publishes this member's name and client URLs to the cluster. It waits for as long as there is no quorum.
    package func publish(name: String, clientURLs: [String]) async throws {
        while true {
            try Task.checkCancellation()
            do {
                try await self.linearize()
                guard var own = self.memberTable.member(NodeID(self.memberID)) else { return }
                if own.name == name, own.clientURLs == clientURLs { return }
                own.name = name
                own.clientURLs = clientURLs
                _ = try await self.propose(.setMember(id: self.memberID, record: own.protobuf()))
            } catch let error as StoreError where error.code == .unavailable {
                self.logger.info("waiting for a leader", metadata: ["error": "\(error)"])
            }
        }
    }

    /// Maintains the connections to the other members until the task is cancelled.
    func runPeers() async {
        await self.network?.run()
    }

    /// Returns the header for a Cluster response, which has no revision in etcd.
    func headerWithoutRevision() -> Etcd.ResponseHeader {
        self.header(revision: 0)
    }
}
