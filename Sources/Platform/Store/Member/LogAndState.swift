internal import Raft
internal import Storage

/// A member's log and state as loaded from disk at startup, reconciled with each other.
struct LogAndState {
    let contents: LogContents
    let numbers: StateNumbers
    let membership: Membership
    let memberRecords: [MemberRecord]

    /// Reconciles the log with the state. Throws `.corrupt` if they cannot belong together.
    init(log: WriteAheadLog, contents: LogContents, state: StateFile) throws {
        let view = try state.view()
        self.numbers = view.numbers
        self.membership = try view.membership() ?? Membership(voters: [])
        self.memberRecords = try view.memberRecords()
        var contents = contents
        let applied = view.numbers.applied
        guard contents.hardState.commitIndex <= contents.lastIndex else {
            let committed = contents.hardState.commitIndex
            throw StoreError(.corrupt, "entry \(committed) is committed, the WAL ends at \(contents.lastIndex)")
        }
        // Raft takes no snapshot of what it knows to be committed.
        let settled = max(contents.base.index, contents.hardState.commitIndex)
        if let end = try view.snapshotEnd(), end.index == applied.index, end.index > settled,
            contents.term(at: end.index) != end.term
        {
            // The member stopped between installing a snapshot and starting its log over.
            try log.startOver(base: end, hardState: nil)
            contents.hardState.commitIndex = end.index
            contents.base = end
            contents.entries = []
        }
        guard let term = contents.term(at: applied.index) else {
            let range = "\(contents.base.index.rawValue)...\(contents.lastIndex.rawValue)"
            throw StoreError(.corrupt, "the applied index is \(applied.index.rawValue), the WAL has \(range)")
        }
        guard term == applied.term else {
            throw StoreError(
                .corrupt,
                "entry \(applied.index) was applied in term \(applied.term), the WAL has \(term)"
            )
        }
        self.contents = contents
    }

    /// Creates the member's Raft node.
    func makeNode(_ identity: MemberIdentity, electionTicks: Int) throws -> RaftNode {
        var settings = RaftSettings(id: NodeID(identity.member), seed: identity.member)
        settings.electionTicks = electionTicks
        return try RaftNode(
            settings: settings,
            membership: self.membership,
            hardState: self.contents.hardState,
            base: self.contents.base,
            entries: self.contents.entries,
            appliedIndex: self.numbers.applied.index
        )
    }
}
