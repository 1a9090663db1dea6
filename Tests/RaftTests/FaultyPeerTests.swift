import Core
import Raft
import Testing

/// Messages that no member of ours sends. The node's preconditions are for its own bugs: none of these may reach one.
struct FaultyPeerTests {
    private static let membership = Membership(voters: [NodeID(1), NodeID(2), NodeID(3)])

    private static func makeNode() throws -> RaftNode {
        try RaftNode(settings: RaftSettings(id: NodeID(1), seed: 1), membership: Self.membership)
    }

    private static func append(index: UInt64, term: UInt64, kind: LogEntry.Kind = .command) -> RaftMessage.Body {
        let entry = LogEntry(term: Term(term), index: LogIndex(index), kind: kind, data: [7])
        return .append(previousIndex: .zero, previousTerm: Term(0), entries: [entry], commitIndex: .zero)
    }

    private static func snapshot(index: UInt64, term: UInt64) -> RaftMessage.Body {
        .snapshot(LogSnapshot(index: LogIndex(index), term: Term(term), membership: Self.membership, data: []))
    }

    @Test(arguments: [
        (Term(1), Self.append(index: 2, term: 1)),
        (Term(1), Self.append(index: 1, term: 2)),
        (Term(1), Self.append(index: 1, term: 1, kind: .membership)),
        (Term(1), Self.snapshot(index: .max, term: 1)),
        (Term(1), Self.snapshot(index: 1, term: 2)),
        (Term(.max), RaftMessage.Body.timeoutNow),
    ])
    func malformedMessagesLeaveNoTrace(term: Term, body: RaftMessage.Body) throws {
        var node = try Self.makeNode()
        try node.step(RaftMessage(from: NodeID(2), to: node.id, term: term, body: body))
        #expect(node.ready().isEmpty)
    }

    /// A leader that starts before the first conflict, as ours never does, vouches for nothing after its message.
    @Test func commitEndsWithTheLastEntryOfTheMessage() throws {
        let entries = [1, 2].map { LogEntry(term: Term(1), index: LogIndex($0), data: []) }
        let settings = RaftSettings(id: NodeID(1), seed: 1)
        var node = try RaftNode(settings: settings, membership: Self.membership, entries: entries)
        let body = RaftMessage.Body.append(
            previousIndex: .zero,
            previousTerm: Term(0),
            entries: [entries[0]],
            commitIndex: LogIndex(2)
        )
        try node.step(RaftMessage(from: NodeID(2), to: node.id, term: Term(2), body: body))
        #expect(node.commitIndex == LogIndex(1))
    }

    @Test func arbitraryMessagesNeverTrap() throws {
        var random = SeededGenerator(seed: 1)
        var roles: Set<RaftNode.Role> = []
        for _ in 0..<100 {
            var node = try Self.makeNode()
            for _ in 0..<200 {
                try node.step(Self.drawMessage(for: node, &random))
                roles.insert(node.role)
                switch random.next() % 8 {
                case 0: node.campaign()
                case 1: node.tick()
                case 2: node.compact(through: node.commitIndex)
                case 3: _ = node.read(random.next())
                default: node.advance(node.ready())
                }
            }
        }
        #expect(roles == [.follower, .preCandidate, .candidate, .leader])
    }

    /// A message whose numbers are mostly near the node's own, so that it gets past the first checks.
    private static func drawMessage(for node: RaftNode, _ random: inout SeededGenerator) -> RaftMessage {
        func pick<T>(_ choices: T...) -> T { choices[Int(random.next() % UInt64(choices.count))] }
        func near(_ value: UInt64) -> UInt64 { pick(value, value, value, pick(value &- 1, value &+ 1, pick(0, .max))) }
        let index = LogIndex(near(node.lastIndex.rawValue))
        let term = Term(near(node.term.rawValue))
        let commit = LogIndex(near(node.commitIndex.rawValue))
        let membership = Membership(
            voters: [NodeID(pick(1, 2)), NodeID(pick(1, 2, 3))],
            learners: [NodeID(pick(1, 4))]
        )
        let change = MembershipChange(membership: membership).encoded()
        let entry = LogEntry(term: term, index: index.next, kind: pick(.command, .membership), data: change)
        let fromLeader: RaftMessage.Body = pick(
            .append(previousIndex: index, previousTerm: pick(term, Term(0)), entries: [entry], commitIndex: commit),
            .heartbeat(commitIndex: commit, round: 0),
            .snapshot(LogSnapshot(index: index, term: term, membership: membership, data: [])),
            .timeoutNow
        )
        let body: RaftMessage.Body = pick(
            fromLeader,
            fromLeader,
            .voteRequest(lastIndex: index, lastTerm: term, isPreVote: pick(true, false), isForced: pick(true, false)),
            .voteResponse(granted: pick(true, true, false), isPreVote: node.role == .preCandidate),
            .appendAccepted(matchIndex: index),
            .appendRejected(previousIndex: index, hintIndex: commit),
            .heartbeatResponse(round: near(1)),
            pick(.proposal([[1]]), .readRequest(id: 1), .readResponse(id: 1, index: index))
        )
        return RaftMessage(
            from: NodeID(pick(2, 3, near(2))),
            to: node.id,
            term: Term(near(node.term.rawValue)),
            body: body
        )
    }
}
