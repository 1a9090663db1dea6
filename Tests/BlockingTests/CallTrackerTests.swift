import Testing

@testable import Blocking

struct CallTrackerTests {
    private let lane = CallTracker.Lane(pod: "a", name: "mount", threadsMax: 2)

    @Test func callsWaitOnlyForTheirOwnLane() {
        var tracker = CallTracker()
        let other = CallTracker.Lane(pod: "b", name: "mount", threadsMax: 2)
        let started = [1, 2, 3, 4].map { tracker.add($0, to: self.lane) } + [tracker.add(5, to: other)]
        #expect(started == [true, true, false, false, true])
        let withdrawn = [1, 3].map { tracker.withdraw($0, from: self.lane) }
        #expect(withdrawn == [false, true])
        let next = [2, 1, 4].map { tracker.finish($0, in: self.lane) } + [tracker.finish(5, in: other)]
        #expect(next == [4, nil, nil, nil])
        #expect(tracker.isEmpty)
    }

    @Test func aCallThatWorksIsNotStalled() {
        var tracker = CallTracker()
        for id: UInt64 in 1...3 { _ = tracker.add(id, to: self.lane) }
        for second in 0...5 {
            tracker.sample(1, in: self.lane, processorTime: .microseconds(10 * second), after: .seconds(1))
            tracker.sample(2, in: self.lane, processorTime: .milliseconds(min(second, 4)), after: .seconds(1))
        }
        let stalls = [1, 2, 3].map { tracker.blocker(of: $0, in: self.lane)?.stall }
        #expect(stalls == [.seconds(5), .seconds(1), .seconds(1)])
    }
}
