internal import MVCC
internal import Raft
internal import Storage

// Maintenance between batches of entries.
extension ApplyThread {
    /// Removes some of the garbage of compactions. Returns false if the disk has no room for what that writes.
    func sweepSome() throws(StoreError) -> Bool {
        guard var sweep = self.sweep else { return true }
        do {
            let change = try self.context.state.change()
            let isUnfinished = try sweep.step(in: change, records: Self.sweepMax)
            // The position is committed together with the removals, so that a restart resumes the sweep.
            change.setSweptRevision(sweep.position.main)
            try self.context.checkRoom()
            try change.commit()
            self.checkpoints.didCommit()
            self.sweptRevision = sweep.position.main
            self.sweep = isUnfinished ? sweep : nil
            self.noteApplied()
        } catch {
            let failure = StoreError(storage: error)
            if (error as? MVCCError)?.code == .damaged {
                // With a damaged index, garbage cannot be identified. The next start repairs the index and continues.
                self.sweep = nil
            } else if failure.isFullDisk {
                self.isStalled = true
                return false
            } else {
                throw failure
            }
        }
        return true
    }

    func answerSweepWaits() {
        guard !self.sweepWaits.isEmpty else { return }
        // A sweep may not have finished the revision that it is at.
        let position = self.sweep?.position.main ?? .max
        for wait in self.sweepWaits where wait.revision < position { wait.answer.respond(.success(())) }
        self.sweepWaits.removeAll { $0.revision < position }
    }
}
