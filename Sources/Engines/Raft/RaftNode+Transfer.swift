// Leadership transfer (Raft dissertation §3.10).
extension RaftNode {
    /// Transfers leadership: brings the target up to date, then tells it to start an election at once.
    ///
    /// No commands are accepted during the transfer. It is abandoned after an election timeout.
    package mutating func transferLeadership(to target: NodeID) throws(RaftRequestError) {
        guard self.role == .leader else { throw RaftRequestError(.notLeader) }
        guard target != self.id, self.membership.isVoter(target), self.progress[target] != nil else {
            throw RaftRequestError(.invalid)
        }
        guard self.transfer == nil || self.transfer?.target == target else { throw RaftRequestError(.transferUnderway) }
        self.transfer = (target, self.now + self.settings.electionTicks)
        self.continueTransfer()
    }

    /// Tells the transfer's target to start an election once it has the whole log.
    mutating func continueTransfer() {
        guard let transfer = self.transfer else { return }
        // With a shorter log, the target might lose the election (Raft §5.4.1).
        guard self.progress[transfer.target]?.matchIndex == self.log.lastIndex else { return }
        self.send(.timeoutNow, to: transfer.target)
    }

    /// Appends the commands that a peer forwarded in this term. During a leadership transfer they are held back: they
    /// are lost if it succeeds, and appended if it fails.
    mutating func take(_ commands: [[UInt8]]) {
        guard self.role == .leader else { return }
        guard self.transfer == nil else {
            if self.heldProposals.count < Self.heldProposalsMax { self.heldProposals += commands }
            return
        }
        for command in commands where self.log.uncommittedBytes < self.settings.uncommittedBytesMax {
            self.appendOwn(.command, command)
        }
    }

    /// The approximate limit on proposals held back during a leadership transfer.
    private static let heldProposalsMax = 10_000

    /// Appends the commands that were held back, after a leadership transfer has failed.
    mutating func releaseHeldProposals() {
        guard !self.heldProposals.isEmpty, self.role == .leader, self.transfer == nil else { return }
        let held = self.heldProposals
        self.heldProposals = []
        self.take(held)
    }

    /// Drops all commands meant for the previous leader when a new term begins.
    mutating func forgetProposals() {
        self.heldProposals = []
        self.forwarding = []
        self.forwardingBytes = 0
    }
}
