/// Exponential backoff: a delay that doubles with each failure in a row, up to a maximum. It has no jitter.
///
/// A retry loop keeps one, sleeps for `next()` after a failure, and calls `reset()` after a success. Code that counts
/// failures itself asks `delay(afterFailures:)`.
package struct Backoff: Hashable, Sendable {
    /// The number of doublings at which a millisecond has become twelve days, and the longest first delay still fits.
    private static let doublingsMax = 30

    /// The delay after the first failure.
    package let first: Duration
    /// The longest delay.
    package let max: Duration
    /// The number of calls of `next()` since the last reset.
    package private(set) var failures = 0

    package init(first: Duration, max: Duration) {
        self.first = first
        self.max = max
    }

    /// The delay that `next()` will return.
    package var upcoming: Duration { self.delay(afterFailures: self.failures + 1) }

    /// Returns the delay after a number of failures in a row; zero if there was none.
    package func delay(afterFailures count: Int) -> Duration {
        count > 0 ? min(self.first * (1 << min(count - 1, Self.doublingsMax)), self.max) : .zero
    }

    /// Counts a failure, and returns the delay before the next attempt.
    package mutating func next() -> Duration {
        self.failures += 1
        return self.delay(afterFailures: self.failures)
    }

    /// Forgets the failures.
    package mutating func reset() { self.failures = 0 }
}
