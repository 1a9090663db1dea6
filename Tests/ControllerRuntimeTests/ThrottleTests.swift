import Testing

@testable import ControllerRuntime

struct ThrottleTests {
    @Test func aRestlessKeyPausesUntilItComesToRest() {
        var throttle = Throttle<String>()
        let now = Instant(nanosecondsSinceEpoch: 0)
        for _ in 0..<16 {
            #expect(throttle.wait(of: "a", now: now) == nil)
            throttle.record("a", cameToRest: false, now: now)
        }
        #expect(throttle.wait(of: "a", now: now + .milliseconds(400)) == .milliseconds(600))
        #expect(throttle.wait(of: "a", now: now + .seconds(1)) == nil)
        #expect(throttle.wait(of: "b", now: now) == nil)
        throttle.record("a", cameToRest: true, now: now)
        #expect(throttle.wait(of: "a", now: now) == nil)
    }
}
