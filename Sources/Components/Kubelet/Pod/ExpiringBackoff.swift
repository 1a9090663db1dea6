internal import Core

/// A `Backoff` that resets after a long time without a failure.
struct ExpiringBackoff: Hashable, Sendable {
    private var backoff: Backoff
    /// The time without a failure after which the backoff resets.
    private let memory: Duration
    private var updatedAt: Instant?

    init(first: Duration, max: Duration, memory: Duration? = nil) {
        self.backoff = Backoff(first: first, max: max)
        self.memory = memory ?? max * 2
    }

    /// The backoff of image pulls: ten seconds to five minutes.
    static var kubernetes: Self { Self(first: .seconds(10), max: .seconds(300)) }

    /// The backoff of container restarts, up to the node's maximum (KEP-5593).
    static func crashLoop(max: Duration) -> Self { Self(first: .seconds(10), max: max, memory: .seconds(600)) }

    /// The delay that now applies; zero before the first failure.
    var current: Duration { self.backoff.delay(afterFailures: self.backoff.failures) }

    /// The end of the backoff after a failure at `failure`; nil if the retry is due at once.
    func retry(after failure: Instant) -> Instant? {
        guard self.current > .zero, !self.isForgotten(at: failure) else { return nil }
        return failure + self.current
    }

    /// Records an attempt that follows a failure at `failure`, so that the next delay is longer.
    mutating func advance(failure: Instant, now: Instant) {
        if self.isForgotten(at: failure) { self.backoff.reset() }
        _ = self.backoff.next()
        self.updatedAt = now
    }

    /// True if the backoff has reset.
    private func isForgotten(at failure: Instant) -> Bool {
        guard let updatedAt = self.updatedAt else { return false }
        return failure - updatedAt > self.memory
    }
}
