internal import MVCC
internal import Raft

extension LogThread {
    /// A committed entry to apply, with the request that waits for it.
    struct Committed: Sendable {
        var entry: LogEntry
        var proposal: Proposal?
        /// The request waiting for this entry's membership change.
        var membershipRequest: MembershipRequest?

        func fail(_ error: StoreError) {
            self.proposal?.respond(.failure(error))
            self.membershipRequest?.answer.respond(.failure(error))
        }

        /// Returns the entry's command. A local proposal with the same data saves decoding it.
        func command() throws(MVCCError) -> Command {
            if let proposal, proposal.data == self.entry.data { return proposal.command }
            return try Proposal.command(in: self.entry.data)
        }
    }
}
