import Core
import Foundation
import KubernetesClient
import Linux
import Testing

@testable import NodeProcesses
@testable import Supervision

/// The supervisor's decisions and files, without any process.
struct ProcessSupervisionTests {
    private let begin = Instant(nanosecondsSinceEpoch: 0)

    private func started() -> ProcessSchedule {
        var schedule = ProcessSchedule(roles: ProcessRole.allCases, now: self.begin)
        #expect(schedule.takeDue(now: self.begin) == [.api, .controllers, .node])
        return schedule
    }

    /// However long the pause between two checks is, as after a suspension, it counts once.
    @Test(arguments: [(1, 121), (5, 25), (3600, 25)])
    func theWatchdogCountsChecksWithoutAHeartbeat(seconds: Int, checks: Int) {
        var watchdog = Watchdog()
        var now = self.begin
        for heartbeat in ["a", "b"] {
            for _ in 1..<checks {
                watchdog.check([heartbeat], now: now)
                now = now + .seconds(seconds)
                #expect(!watchdog.hasExpired)
            }
        }
        watchdog.check(["b"], now: now)
        #expect(watchdog.hasExpired)
    }

    @Test(arguments: [(false, [0.5, 1, 2, 4, 8]), (true, [0.5, 1, 2, 2, 2])])
    func onlyTheProcessThatCrashedIsRestartedWithBackOff(hasSuspect: Bool, seconds: [Double]) {
        var schedule = self.started()
        var now = self.begin
        for pause in seconds.map(Duration.seconds) {
            #expect(schedule.ended(.controllers, .signal(4, hasSuspect: hasSuspect), now: now) == pause)
            #expect(schedule.takeDue(now: now) == [])
            #expect(schedule.nextWake(now: now) == now + pause)
            now = now + pause
            #expect(schedule.takeDue(now: now) == [.controllers])
        }
    }

    @Test(arguments: [true, false]) func anErrorStopsTheNodeOnlyDuringItsStart(isStarting: Bool) {
        var schedule = self.started()
        schedule.isStarting = isStarting
        let pause = schedule.ended(.node, .exit(status: 1), now: self.begin)
        #expect(pause == (isStarting ? nil : .milliseconds(500)))
        #expect(schedule.stop?.status == (isStarting ? 1 : nil))
    }

    @Test func nothingIsRestartedWhileTheNodeStops() {
        var schedule = self.started()
        _ = schedule.ended(.node, .signal(9, hasSuspect: false), now: self.begin)
        schedule.beginStop(status: 0, now: self.begin)
        #expect(schedule.ended(.api, .exit(status: 1), now: self.begin) == nil)
        #expect(schedule.takeDue(now: self.begin + .seconds(60)) == [])
        #expect(schedule.stop?.status == 0)
    }

    @Test func reportsAreBoundedAndTheHistoryIsOfOneBuild() throws {
        let path = FileManager.default.temporaryDirectory.path + "/martlet-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: path) }
        let directory = CrashDirectory(path: path, build: "one")
        var history = CrashHistory()
        let suspect = try #require(CrashSuspect(fields: ["kubelet", "Role", "u1", "", "default", "a\n\"b"]))
        history.record(suspect, now: SystemWallClock().now())
        try directory.save(history)
        // The last one comes after the clock was set back.
        for number in Array(110..<140) + [100] { try directory.save("text", as: "\(number).txt") }
        let kept = ([100] + Array(121..<140)).map { "\($0).txt" }
        #expect(try Files.names(in: path).sorted() == kept + ["objects.json"])
        #expect(try directory.history() == history)
        #expect(try CrashDirectory(path: path, build: "two").history() == CrashHistory())
    }
}
