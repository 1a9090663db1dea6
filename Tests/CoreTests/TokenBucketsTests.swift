import Core
import Testing

struct TokenBucketsTests {
    private func moment(_ seconds: Double) -> Instant {
        Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000) + .seconds(seconds)
    }

    @Test func bucketsFillAtTheirRate() {
        var buckets = TokenBuckets(rate: 2, size: 3, countMax: 10)
        func take(_ seconds: Double, _ key: String = "a") -> Bool { buckets.take(from: key, now: self.moment(seconds)) }
        #expect([take(0), take(0), take(0), take(0)] == [true, true, true, false])
        #expect(take(0, "b"))
        #expect([take(0.5), take(0.5)] == [true, false])
        // A clock that was set back fills nothing, and what comes after it counts from there.
        #expect([take(-10), take(-9.5)] == [false, true])
        #expect([take(100), take(100), take(100), take(100)] == [true, true, true, false])
    }

    /// However many keys there are, the memory is bounded, and whoever goes on is not forgotten.
    @Test func theMostRecentlyUsedAreRemembered() {
        var buckets = TokenBuckets(rate: 1, size: 1, countMax: 4)
        func take(_ key: String) -> Bool { buckets.take(from: key, now: self.moment(0)) }
        #expect(take("busy"))
        for key in 0..<100 {
            #expect(take("\(key)"))
            #expect(!take("busy"))
            #expect(buckets.count <= 8)
        }
        #expect(take("0"))
    }
}
