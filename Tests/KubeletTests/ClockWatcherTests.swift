import Core
import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import Kubelet

struct ClockWatcherTests {
    /// Seconds by which the clock is set: what the API server tolerates of a token is no reason for a new one.
    @Test(arguments: [(0, false), (15, false), (-15, false), (360, true), (-360, true), (50 * 31_557_600, true)])
    func aSetClockIsNoticed(seconds: Int, isNoticed: Bool) {
        let clock = SettableClock()
        let watcher = ClockWatcher(clock: clock)
        let lead = watcher.lead
        clock.set(forward: .seconds(seconds))
        #expect(watcher.wasSet(since: lead) == isNoticed)
        #expect(!watcher.wasSet(since: watcher.lead))
    }

    @Test func aTokenThatCannotBeRenewedIsUsedUntilItExpires() async throws {
        let clock = SettableClock()
        let watcher = ClockWatcher(clock: clock)
        let tokens = PodTokens()
        let projection = CoreV1.ServiceAccountTokenProjection()
        _ = try await tokens.token(projection, watcher) { ("old", .zero, MetaV1.Time(clock.now() + .seconds(600))) }
        let kept = try await tokens.token(projection, watcher) { throw OperationError("away") }
        #expect(kept.text == "old" && kept.refreshAt > clock.steady())
        clock.set(forward: .seconds(601))
        await #expect(throws: OperationError("token expired and refresh failed: away")) {
            try await tokens.token(projection, watcher) { throw OperationError("away") }
        }
    }

    /// A token is refused before its time as well as after it.
    @Test(arguments: [-86_400, 86_400]) func tokensOfAnotherTimeAreAskedForAnew(seconds: Int) async throws {
        let clock = SettableClock()
        let watcher = ClockWatcher(clock: clock)
        let tokens = PodTokens()
        var count = 0
        func token() async throws -> String {
            try await tokens.token(CoreV1.ServiceAccountTokenProjection(), watcher) {
                count += 1
                return ("\(count)", .seconds(2400), MetaV1.Time(clock.now() + .seconds(3600)))
            }.text
        }
        #expect(try await token() == "1")
        #expect(try await token() == "1")
        clock.set(forward: .seconds(seconds))
        #expect(try await token() == "2")
        #expect(try await token() == "2")
    }
}
