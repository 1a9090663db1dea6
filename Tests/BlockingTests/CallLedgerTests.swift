import Testing

@testable import Blocking

struct CallLedgerTests {
    private let lane = CallLedger.Lane(pod: "a", name: "mount", threadsMax: 2)

    @Test func callsWaitOnlyForTheirOwnLane() {
        var ledger = CallLedger()
        let other = CallLedger.Lane(pod: "b", name: "mount", threadsMax: 2)
        let started = [1, 2, 3, 4].map { ledger.add($0, to: self.lane) } + [ledger.add(5, to: other)]
        #expect(started == [true, true, false, false, true])
        let withdrawn = [1, 3].map { ledger.withdraw($0, from: self.lane) }
        #expect(withdrawn == [false, true])
        let next = [2, 1, 4].map { ledger.finish($0, in: self.lane) } + [ledger.finish(5, in: other)]
        #expect(next == [4, nil, nil, nil])
        #expect(ledger.isEmpty)
    }

    @Test func aCallThatWorksIsNotStalled() {
        var ledger = CallLedger()
        for id: UInt64 in 1...3 { _ = ledger.add(id, to: self.lane) }
        for second in 0...5 {
            ledger.sample(1, in: self.lane, processorTime: .microseconds(10 * second), after: .seconds(1))
            ledger.sample(2, in: self.lane, processorTime: .milliseconds(min(second, 4)), after: .seconds(1))
        }
        let stalls = [1, 2, 3].map { ledger.obstacle(of: $0, in: self.lane)?.stall }
        #expect(stalls == [.seconds(5), .seconds(1), .seconds(1)])
    }
}
