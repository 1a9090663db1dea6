import Core
import KubernetesClient
import Testing

struct ReflectorTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_000_000_000_000)

    @Test func listsThenWatchesFromThere() {
        var reflector = Reflector(seed: 1)
        #expect(reflector.next(now: self.start) == .list)
        #expect(!reflector.hasSynced)
        reflector.listed(resourceVersion: "7")
        #expect(reflector.hasSynced)
        #expect(reflector.next(now: self.start) == .watch(resourceVersion: "7"))
        reflector.received(resourceVersion: "12")
        let later = self.start + .seconds(300)
        reflector.watchEnded(now: later)
        #expect(reflector.next(now: later) == .watch(resourceVersion: "12"))
    }

    @Test func historyGoneMeansListingAnew() {
        var reflector = Reflector(seed: 1)
        reflector.listed(resourceVersion: "7")
        _ = reflector.next(now: self.start)
        reflector.failed(isExpired: true, now: self.start)
        #expect(reflector.next(now: self.start) == .list)
    }

    @Test func aVersionThatExpiresAtOnceIsNotListedAtOnce() {
        var reflector = Reflector(seed: 1)
        for _ in 0..<2 {
            #expect(reflector.next(now: self.start) == .list)
            reflector.listed(resourceVersion: "7")
            _ = reflector.next(now: self.start)
            reflector.received(resourceVersion: "8")
            reflector.failed(isExpired: true, now: self.start)
        }
        #expect(reflector.next(now: self.start) != .list)
    }

    @Test func theServerMayAskForALongerPause() {
        var reflector = Reflector(seed: 1)
        reflector.failed(isExpired: false, retryAfter: .seconds(7), now: self.start)
        #expect(reflector.next(now: self.start) == .pause(until: self.start + .seconds(7)))
    }

    @Test func failuresPauseLongerAndLonger() {
        var reflector = Reflector(seed: 1)
        var now = self.start
        var pauses: [Duration] = []
        for _ in 0..<20 {
            #expect(reflector.next(now: now) == .list)
            reflector.failed(isExpired: false, now: now)
            guard case .pause(let until) = reflector.next(now: now) else {
                Issue.record("a failure must be followed by a pause")
                return
            }
            pauses.append(until - now)
            now = until
        }
        #expect(pauses[0] >= .milliseconds(50) && pauses[0] <= .milliseconds(100))
        #expect(pauses[19] >= .seconds(15) && pauses[19] <= .seconds(30))
    }

    @Test func aServerThatReturnsWithOtherDataIsListedWithinSeconds() {
        var reflector = Reflector(seed: 1)
        var now = Instant(nanosecondsSinceEpoch: 0)
        reflector.listed(resourceVersion: "7")
        for _ in 0..<20 {
            reflector.foundNoServer(now: now)
            now = now + .seconds(2)
            #expect(reflector.next(now: now) == .watch(resourceVersion: "7"))
        }
        reflector.failed(isExpired: true, now: now)
        #expect(reflector.next(now: now) == .list)
    }

    @Test func watchThatEndsAtOnceIsNotRepeatedAtOnce() {
        var reflector = Reflector(seed: 1)
        reflector.listed(resourceVersion: "7")
        _ = reflector.next(now: self.start)
        reflector.watchEnded(now: self.start)
        guard case .pause = reflector.next(now: self.start) else {
            Issue.record("must pause")
            return
        }
    }
}
