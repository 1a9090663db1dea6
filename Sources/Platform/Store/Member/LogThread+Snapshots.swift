internal import Logging
internal import Logs
internal import Raft
internal import Storage

extension LogThread {
    func makeSnapshot(for peer: NodeID) throws {
        let inbox = self.context.inbox
        let snapshots = self.context.snapshots
        let logger = self.context.logger
        try self.context.threads.start("store-snapshot") {
            do {
                inbox.put(.snapshotMade(for: peer, try snapshots.make()))
                logger.succeeded(to: "make a snapshot for a peer")
            } catch {
                // The peer asks again with every heartbeat.
                logger.failed(to: "make a snapshot for a peer", cause: error, level: .error, logAfter: .zero)
                inbox.put(.snapshotMade(for: peer, nil))
            }
        }
    }

    func sendSnapshot(_ copy: StateCopy?, to peer: NodeID) {
        guard let copy, let membership = copy.membership else {
            self.node.snapshotFailed(for: peer)
            return
        }
        let snapshot = LogSnapshot(
            index: copy.applied.index,
            term: copy.applied.term,
            membership: membership,
            data: Array(copy.path.utf8)
        )
        self.node.sendSnapshot(snapshot, to: peer)
    }

    /// Replaces the state and the log with a snapshot. The state is durable before the log is discarded.
    func install(_ snapshot: LogSnapshot, _ hardState: HardState?) throws {
        precondition(snapshot.index >= self.handedOut, "snapshot \(snapshot.index) after entry \(self.handedOut)")
        let done = Mailbox<Result<[MemberRecord], StoreError>>()
        let path = String(decoding: snapshot.data, as: UTF8.self)
        let isHandedOver = self.context.outbox.put(.install(path: path, (snapshot.index, snapshot.term), done))
        self.context.threads.letApply()
        guard isHandedOver, let results = done.takeAll(timeout: nil), let result = results.first else {
            throw self.context.status.now.failure ?? StoreError(.stopped, EtcdText.stopped)
        }
        try self.membershipChanges.didInstall(try result.get())
        self.handedOut = snapshot.index
        // It is unknown whether the snapshot includes these proposals.
        for proposal in self.waiting.takeAll() {
            proposal.respond(.failure(StoreError(.unavailable, EtcdText.timeout)))
        }
        try self.log.startOver(base: (snapshot.index, snapshot.term), hardState: hardState)
    }
}
