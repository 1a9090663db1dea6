internal import MVCC
internal import Raft

// Leases expire by the leader's clocks.
extension ApplyThread {
    /// The term in which this member may expire leases; nil while it may not. Only the current term's clocks count,
    /// because a later leader may have renewed a lease that expired by older ones.
    var leaseTerm: Term? {
        self.clocksTerm.flatMap { self.context.status.leads(in: $0) ? $0 : nil }
    }

    /// Restarts every lease with its full TTL, or with what remained at its last checkpoint. A new leader does this
    /// because it does not know which leases were renewed since.
    func startLeaseClocks() {
        self.mustLook = true
        for id in self.leases.ids {
            let timeToLive = self.leases.timeToLive(of: id) ?? 0
            self.context.clocks.start(id, timeToLive: timeToLive, remaining: self.leases.remaining(of: id))
        }
    }

    func revokeLapsed() {
        guard let term = self.leaseTerm else { return }
        let clocks = self.context.clocks
        for id in clocks.takeLapsed() {
            let command = Command.authorized(.own, .revokeLease(id: id))
            let number = self.context.numbers.draw()
            let proposal = Proposal(id: number, command: command, onlyIn: term) { result in
                if case .failure = result { clocks.retry(id) }
            }
            self.context.log.put(.propose(proposal))
        }
    }

    /// Proposes the due lease checkpoints. The next checkpoint makes up for one that is lost.
    func checkpointLeases() {
        guard let term = self.leaseTerm else { return }
        self.context.clocks.takeCheckpoints { checkpoints in
            let command = Command.checkpointLeases(checkpoints)
            let proposal = Proposal(id: self.context.numbers.draw(), command: command, onlyIn: term) { _ in }
            self.context.log.put(.propose(proposal))
        }
    }
}
