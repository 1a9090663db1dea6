import Core
import Testing

@testable import NodeProcesses

/// The supervisor's messages to systemd.
struct ServiceReportTests {
    private let begin = Instant(nanosecondsSinceEpoch: 0)

    @Test func aNodeIsReadyOnceAndThenPings() {
        var report = ServiceReport(watchdogTimeout: .seconds(180), now: self.begin)
        #expect(report.update(.starting(["martlet-api"]), now: self.begin).map { $0.prefix(7) } == ["STATUS="])
        #expect(report.update(.ready, now: self.begin + .seconds(1)) == ["READY=1", "STATUS=Ready"])
        #expect(report.update(.ready, now: self.begin + .seconds(44)).isEmpty)
        #expect(report.update(.ready, now: self.begin + .seconds(45)) == ["WATCHDOG=1"])
        let stopping = report.update(.stopping(hasFailed: false), now: self.begin + .seconds(46))
        #expect(stopping == ["STOPPING=1", "STATUS=Stopping"])
    }

    @Test func aNodeThatWaitsForOthersDoesNotHoldTheBootUp() {
        var report = ServiceReport(watchdogTimeout: nil, now: self.begin)
        _ = report.update(.starting(["martlet-node"]), now: self.begin)
        #expect(report.update(.starting(["martlet-node"]), now: self.begin + ServiceReport.startTimeout) == ["READY=1"])
        #expect(report.update(.ready, now: self.begin + .seconds(3600)) == ["STATUS=Ready"])
    }

    @Test(arguments: [false, true]) func onlyAFailedStartFailsTheUnit(hasFailed: Bool) {
        var report = ServiceReport(watchdogTimeout: nil, now: self.begin)
        #expect(report.update(.stopping(hasFailed: hasFailed), now: self.begin).contains("READY=1") == !hasFailed)
    }
}
