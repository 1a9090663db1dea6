/// Token buckets by key, all of one rate and size. A bucket that is new, or was forgotten, is full.
package struct TokenBuckets: Sendable {
    private struct Bucket {
        var tokens: Double
        var filled: Instant
    }

    /// The refill rate, in tokens per second.
    let rate: Int
    /// The capacity of a bucket, in tokens.
    let size: Int
    /// The minimum number of most recently used buckets that are kept.
    let countMax: Int
    // Two generations: when the first is full the second is dropped, so that no use of a bucket costs a search.
    private var recent: TextMap<Bucket> = [:]
    private var older: TextMap<Bucket> = [:]

    /// Creates buckets that are all full.
    package init(rate: Int, size: Int, countMax: Int) {
        self.rate = rate
        self.size = size
        self.countMax = countMax
    }

    /// The number of buckets that are kept.
    package var count: Int { self.recent.count + self.older.count }

    /// Takes a token out of a bucket; false where there is none.
    package mutating func take(from key: String, now: Instant) -> Bool {
        var bucket = self.recent[key] ?? self.older[key] ?? Bucket(tokens: Double(self.size), filled: now)
        // A clock that was set back fills nothing.
        let elapsed = max(.zero, now - bucket.filled) / .seconds(1)
        bucket.tokens = min(Double(self.size), bucket.tokens + elapsed * Double(self.rate))
        bucket.filled = now
        let isThere = bucket.tokens >= 1
        if isThere { bucket.tokens -= 1 }
        if self.recent[key] == nil, self.recent.count >= self.countMax {
            self.older = self.recent
            self.recent = [:]
        }
        self.recent[key] = bucket
        return isThere
    }
}
