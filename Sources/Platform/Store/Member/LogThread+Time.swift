internal import Raft

extension LogThread {
    /// True in a single-member cluster, with no peer to hear from or wait for.
    var isAlone: Bool { self.node.membership.all == [self.node.id] }

    /// True if nothing depends on Raft ticks.
    var needsNoTicks: Bool {
        self.isAlone && self.node.isLeader && self.transfer == nil && !self.waiting.hasPostponed && self.reads.isEmpty
            && !self.membershipChanges.hasPostponed
    }

    /// The timeout of the thread's wait for work: the time until the next tick.
    var untilNextTick: Duration? {
        self.needsNoTicks && self.unwritten == nil ? nil : max(.zero, self.nextTick - self.context.clock.now())
    }

    func tickIfDue() {
        let now = self.context.clock.now()
        guard now >= self.nextTick else { return }
        // Missed ticks are not made up for: a slow disk or machine must not count as a peer's silence.
        self.nextTick = now + self.context.tick
        guard !self.needsNoTicks || self.unwritten != nil else { return }
        // A member that cannot write must appear silent and must not campaign.
        if self.unwritten == nil { self.node.tick() }
        self.context.status.leaderPresence.tick(ticksMax: LeaderPresence.timeoutsMax * self.context.electionTicks)
        let timeout = StoreError(.unavailable, EtcdText.timeout)
        for proposal in self.waiting.takeExpired(now: now) { proposal.respond(.failure(timeout)) }
        for answer in self.reads.takeExpired(now: now) { answer.respond(.failure(timeout)) }
        self.membershipChanges.expire(now: now)
        if let transfer = self.transfer, now >= transfer.deadline {
            transfer.answer.respond(.failure(StoreError(.unavailable, EtcdText.timeout)))
            self.transfer = nil
        }
        self.retryWithLeader()
        self.membershipChanges.proposePostponed(to: &self.node)
    }
}
