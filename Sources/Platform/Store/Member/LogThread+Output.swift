internal import Logging
internal import Raft
internal import Storage
internal import Synchronization

extension LogThread {
    func work() throws {
        while true {
            var ready: Ready
            // Raft hands out the messages and committed entries of a `Ready` only once, so the same one is retried.
            if let unwritten = self.unwritten {
                guard self.context.clock.now() >= unwritten.retryAt else { return }
                ready = unwritten.ready
            } else {
                ready = self.node.ready()
                if ready.isEmpty { break }
                // Update the status before entries are handed out, so that the apply thread knows their term.
                let formerLeader = self.context.status.update(self.node)
                self.logChange(ofLeader: formerLeader)
                // Sending before the write lets the followers' disks work in parallel with this one
                // (dissertation §10.2.1).
                self.context.peers.send(ready.earlyMessages)
                // Committed commands are on disk already, so their clients need not wait for the sync of later ones.
                if ready.snapshot == nil, ready.committed.allSatisfy({ $0.kind == .command }) {
                    try self.handOut(exchange(&ready.committed, with: []))
                }
            }
            guard try self.write(ready) else { return }
            // A vote or an acknowledgement is a promise that must survive a crash, so it follows the write (Raft figure
            // 2).
            self.context.peers.send(ready.messages)
            try self.handOut(ready.committed)
            self.reads.confirm(ready.reads)
            for id in ready.abandonedReads { self.reads.postpone(id) }
            for peer in ready.snapshotsWanted { try self.makeSnapshot(for: peer) }
            self.node.advance(ready)
            self.finishTransfer()
        }
        self.answerReads()
        self.context.status.metrics.proposalsPending.store(self.waiting.count, ordering: .relaxed)
    }

    /// Frequent elections are the sign of an overloaded machine, disk or network, and nothing else shows them.
    private func logChange(ofLeader former: NodeID?) {
        let leader = self.node.leader
        guard leader != former, !self.isAlone, let id = leader ?? former else { return }
        let name = self.context.memberTable.member(id)?.name ?? ""
        let message: Logger.Message = leader == nil ? "lost the leader" : "elected a leader"
        self.context.logger.notice(
            message,
            metadata: ["name": "\(name)", "id": "\(String(id.rawValue, radix: 16))", "term": "\(self.node.term)"]
        )
    }

    /// Persists a `Ready`. Returns false, and keeps it for a retry, if the disk is full. Any other failure is fatal,
    /// especially that of a sync.
    private func write(_ ready: Ready) throws -> Bool {
        // This comes first, since the append may begin another segment.
        if ready.mustSync, let name = self.log.removedSegment { throw StoreError.deleted(file: name) }
        let metrics = self.context.status.metrics
        metrics.pace.withLock { $0.beginWrite() }
        defer { metrics.pace.withLock { $0.endWrite() } }
        do {
            if let snapshot = ready.snapshot { try self.install(snapshot, ready.hardState) }
            let sync = try self.log.append(
                hardState: ready.hardState,
                entries: ready.entries,
                mustSync: ready.mustSync
            )
            if let sync {
                metrics.logSync.record(sync)
                metrics.pace.withLock { $0.record(sync: sync) }
            }
        } catch  where StoreError(storage: error).isFullDisk {
            if self.unwritten == nil {
                self.context.logger.error(
                    "no space left for the WAL: writes are blocked",
                    metadata: ["error": "\(error)"]
                )
                self.context.status.update(isLogStalled: true)
                // The proposals may be written later, but their clients cannot wait that long.
                for proposal in self.waiting.takeAll() {
                    proposal.respond(.failure(StoreError(.unavailable, EtcdText.timeout)))
                }
            }
            // A checkpoint lets the log release its older segments.
            self.context.outbox.put(.makeRoom)
            self.unwritten = (ready, self.context.clock.now() + Self.retryInterval)
            return false
        }
        guard self.unwritten != nil else { return true }
        self.context.logger.notice("WAL writes resumed")
        self.context.status.update(isLogStalled: false)
        self.unwritten = nil
        if let snapshot = ready.snapshot { self.context.snapshots.remove(snapshot) }
        return true
    }

    func handOut(_ entries: [LogEntry]) throws {
        guard let first = entries.first, let last = entries.last else { return }
        precondition(first.index == self.handedOut.next, "entry \(first.index) is applied after \(self.handedOut)")
        precondition(last.index <= self.node.commitIndex, "entry \(last.index) is applied before it is committed")
        var lost: [(proposal: Proposal, deadline: Duration)] = []
        var committed: [Committed] = []
        committed.reserveCapacity(entries.count)
        for entry in entries {
            switch entry.kind {
            case .command:
                committed.append(Committed(entry: entry, proposal: self.waiting.take(Proposal.id(in: entry.data))))
            case .membership:
                let request = try self.membershipChanges.didCommit(entry)
                committed.append(Committed(entry: entry, membershipRequest: request))
            case .leadership:
                committed.append(Committed(entry: entry))
                // A proposal of an earlier term that has not been committed by now never will be. So proposing it again
                // cannot apply it twice.
                lost += self.waiting.takeLost(before: entry.term)
            }
        }
        for (proposal, deadline) in lost { self.propose(proposal, deadline: deadline) }
        self.handedOut = last.index
        if committed.count <= Self.inPlaceMax, self.isAlone, self.applyInPlace?(committed) == true {
            // The entries were applied on this thread.
        } else if !self.context.outbox.put(.apply(committed)) {
            // The state failed; the log has them, so a later start applies them.
            let failure = self.context.status.now.failure ?? StoreError(.stopped, EtcdText.stopped)
            for item in committed { item.fail(failure) }
        }
        self.compact(through: last.index)
    }

    /// Drops the in-memory entries that no peer will ask for. A sole member never has to send any.
    func compact(through index: LogIndex) {
        let kept = self.isAlone ? 0 : self.context.entriesKeptForPeers
        guard self.handedOut.rawValue > UInt64(kept) else { return }
        self.node.compact(through: min(index, LogIndex(self.handedOut.rawValue - UInt64(kept))))
    }

    func answerReads() {
        let ready = self.reads.takeConfirmed(through: self.handedOut)
        guard !ready.isEmpty else { return }
        let applied = self.context.status.now.appliedIndex
        let later = ready.filter { $0.index > applied }
        for read in ready where read.index <= applied { read.answer.respond(.success(())) }
        // The apply thread's queue puts these reads behind the entries that they must see.
        if !later.isEmpty, !self.context.outbox.put(.answer(later.map(\.answer))) {
            let failure = self.context.status.now.failure ?? StoreError(.stopped, EtcdText.stopped)
            for read in later { read.answer.respond(.failure(failure)) }
        }
    }

    func finishTransfer() {
        guard let transfer = self.transfer, self.node.leader == transfer.target else { return }
        transfer.answer.respond(.success(()))
        self.transfer = nil
    }
}
