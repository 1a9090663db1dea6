import MVCC
import Raft
import Testing

@testable import Store

struct FollowerLatencyTests {
    /// A full disk stands for a sync that has not ended yet.
    @Test func commandsDoNotWaitForTheSyncOfLaterEntries() throws {
        let simulation = try Simulation.quiet()
        defer { simulation.end() }
        let leader = try simulation.awaitLeader()
        simulation.pass(.seconds(1))
        let follower = try #require(simulation.present.first { $0 !== leader })
        let thread = try #require(follower.serving).opened.logThread
        let term = thread.node.term
        let last = thread.node.lastIndex
        let command = Proposal(id: 1, command: .checkpointLeases([])) { _ in }.data
        func append(after index: LogIndex) throws {
            let entries = [LogEntry(term: term, index: index.next, data: command)]
            let body = RaftMessage.Body.append(
                previousIndex: index,
                previousTerm: term,
                entries: entries,
                commitIndex: index
            )
            try thread.receive(RaftMessage(from: leader.id, to: follower.id, term: term, body: body))
        }
        try append(after: last)
        try thread.work()
        follower.disk.isFull = true
        try append(after: last.next)
        _ = thread.node.propose(command)
        try thread.work()
        #expect(thread.handedOut == last.next)
        let ready = try #require(thread.unwritten?.ready)
        #expect(ready.committed.isEmpty)
        #expect(ready.earlyMessages.map(\.body) == [.proposal([command])])
        #expect(ready.messages.map(\.body) == [.appendAccepted(matchIndex: last.next.next)])
    }
}
