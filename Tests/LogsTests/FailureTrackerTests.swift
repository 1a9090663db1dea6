import Core
import Testing

@testable import Logs

struct FailureTrackerTests {
    private static func at(_ seconds: Int) -> Instant { Instant(nanosecondsSinceEpoch: 0) + .seconds(seconds) }

    @Test func briefFailuresLeaveNoTrace() {
        var tracker = FailureTracker()
        for round in 0..<10 {
            for second in 0..<3 {
                let now = Self.at(round * 4 + second)
                #expect(tracker.fail("pods", cause: "refused", logAfter: .seconds(3), now: now) == nil)
            }
            #expect(tracker.end("pods", now: Self.at(round * 4 + 3)) == nil)
        }
        #expect(tracker.isEmpty)
    }

    @Test func thirtyObjectsWithOneCauseShareTheirLines() {
        var tracker = FailureTracker()
        var times = [Int]()
        for second in stride(from: 0, through: 3600, by: 5) {
            for object in 0..<30 {
                let report = tracker.fail("\(object)", cause: "refused", logAfter: .seconds(3), now: Self.at(second))
                guard let report else { continue }
                #expect(report.isFirst == times.isEmpty && (report.isFirst || report.objects == 30))
                times.append(second)
            }
        }
        #expect(times == [5, 65, 185, 425, 905, 1805, 2705])
        let ends = (0..<30).compactMap { tracker.end("\($0)", now: Self.at(3601)) }
        #expect(ends == [.init(isFirst: false, objects: 0, failures: 30 * 721, duration: .seconds(3601))])
    }

    @Test func aChangingCauseIsNoNewIncident() {
        var tracker = FailureTracker()
        let reports = (0..<50).compactMap { tracker.fail("a", cause: "port \($0)", logAfter: .zero, now: Self.at($0)) }
        #expect(reports.count == 1)
        #expect(tracker.fail("a", cause: "not found", logAfter: .zero, now: Self.at(50))?.isFirst == false)
        #expect(tracker.fail("a", cause: "port 1", logAfter: .zero, now: Self.at(51)) == nil)
    }

    @Test func manyCausesAreLimitedAndGetTheirTurn() {
        var tracker = FailureTracker()
        let first = (0..<8).compactMap { tracker.fail("\($0)", cause: "\($0)", logAfter: .zero, now: Self.at(0)) }
        #expect(first.count == FailureTracker.linesPerMinuteMax)
        #expect(tracker.end("6", now: Self.at(1)) == nil, "a failure without a line has no recovery")
        let later = tracker.fail("7", cause: "7", logAfter: .zero, now: Self.at(60))
        #expect(later?.isFirst == true && later?.suppressed == 3)
    }

    @Test func flappingIsLimited() {
        var tracker = FailureTracker()
        var lines = 0
        for second in 0..<60 {
            if tracker.fail("a", cause: "b", logAfter: .zero, now: Self.at(second)) != nil { lines += 1 }
            if tracker.end("a", now: Self.at(second)) != nil { lines += 1 }
        }
        #expect(lines == 2 * FailureTracker.linesPerMinuteMax)
    }

    @Test func objectsAreBoundedAndForgotten() {
        var tracker = FailureTracker()
        for object in 0..<2000 { _ = tracker.fail("\(object)", cause: "b", logAfter: .zero, now: Self.at(0)) }
        #expect(tracker.fail("0", cause: "b", logAfter: .zero, now: Self.at(60))?.objects == FailureTracker.objectsMax)
        tracker.sweep(now: Self.at(3600))
        #expect(tracker.isEmpty)
    }
}
