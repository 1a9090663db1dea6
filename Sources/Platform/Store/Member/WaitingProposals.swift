internal import DequeModule
internal import Raft

/// Proposals that are under way, and those that wait for a leader. Used by the log's thread.
struct WaitingProposals {
    private struct UnderWay {
        var proposal: Proposal
        var term: Term
        var deadline: Duration
    }

    private var underWay: [UInt64: UnderWay] = [:]
    private var deadlines: Deque<(deadline: Duration, id: UInt64)> = []
    private var postponed: [(proposal: Proposal, deadline: Duration)] = []

    var count: Int { self.underWay.count + self.postponed.count }

    /// Records a proposal that was passed to the leader of `term`.
    mutating func add(_ proposal: Proposal, in term: Term, deadline: Duration) {
        self.underWay[proposal.id] = UnderWay(proposal: proposal, term: term, deadline: deadline)
        self.deadlines.append((deadline, proposal.id))
    }

    /// Holds a proposal until a leader can take it.
    mutating func postpone(_ proposal: Proposal, deadline: Duration) {
        self.postponed.append((proposal, deadline))
    }

    var hasPostponed: Bool { !self.postponed.isEmpty }

    mutating func takePostponed() -> [(proposal: Proposal, deadline: Duration)] {
        defer { self.postponed = [] }
        return self.postponed
    }

    /// The proposal that an entry answers, if it was made here and is still waited for.
    mutating func take(_ id: UInt64) -> Proposal? {
        guard let proposal = self.underWay.removeValue(forKey: id)?.proposal else { return nil }
        // Entries are committed nearly in the order in which they were proposed, so this keeps the queue short.
        while let first = self.deadlines.first, self.underWay[first.id] == nil { self.deadlines.removeFirst() }
        return proposal
    }

    /// Removes and returns the proposals of terms before `term`, whose first entry was just committed. They are lost,
    /// so they can be proposed again without being applied twice.
    mutating func takeLost(before term: Term) -> [(proposal: Proposal, deadline: Duration)] {
        let lost = self.underWay.filter { $0.value.term < term }.keys.sorted()
        return lost.compactMap { id in
            self.underWay.removeValue(forKey: id).map { ($0.proposal, $0.deadline) }
        }
    }

    mutating func takeExpired(now: Duration) -> [Proposal] {
        var expired: [Proposal] = []
        while let first = self.deadlines.first, first.deadline <= now {
            self.deadlines.removeFirst()
            if let entry = self.underWay[first.id], entry.deadline <= now {
                self.underWay[first.id] = nil
                expired.append(entry.proposal)
            }
        }
        expired += self.postponed.filter { $0.deadline <= now }.map(\.proposal)
        self.postponed.removeAll { $0.deadline <= now }
        return expired
    }

    mutating func takeAll() -> [Proposal] {
        let all =
            self.underWay.keys.sorted().compactMap { self.underWay[$0]?.proposal } + self.postponed.map(\.proposal)
        self = WaitingProposals()
        return all
    }
}
