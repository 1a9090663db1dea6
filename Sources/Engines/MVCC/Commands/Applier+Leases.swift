extension Applier {
    mutating func revoke(_ id: Int64) throws(MVCCError) -> CommandResult {
        guard self.leases.contains(id) else { throw MVCCError(.leaseNotFound, "lease \(id)") }
        let keys = self.leases.keys(of: id)
        self.leases.remove(id)
        for key in keys { _ = try self.delete(DeleteOperation(KeyRange(key: key))) }
        try self.space.removeLease(id)
        return .leaseRevoked(id: id)
    }

    /// Applies lease checkpoints, skipping leases that no longer exist.
    mutating func checkpoint(_ checkpoints: [LeaseCheckpoint]) throws(MVCCError) -> CommandResult {
        var done: [LeaseCheckpoint] = []
        for checkpoint in checkpoints {
            guard let timeToLive = self.leases.timeToLive(of: checkpoint.id) else { continue }
            let remaining = min(max(0, checkpoint.remaining), timeToLive)
            try self.space.setLease(checkpoint.id, timeToLive: timeToLive, remaining: remaining)
            self.leases.setRemaining(remaining, of: checkpoint.id)
            done.append(LeaseCheckpoint(id: checkpoint.id, remaining: remaining))
        }
        return .leasesCheckpointed(done)
    }
}
