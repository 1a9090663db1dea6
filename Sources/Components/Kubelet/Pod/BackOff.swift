internal import Core

/// A delay that doubles with every failure and is forgotten after a long time without one.
struct BackOff: Hashable, Sendable {
    /// The delay after the first failure.
    let initial: Duration
    let max: Duration
    /// The time without a failure after which the backoff resets.
    private let memory: Duration
    /// The delay that now applies; zero before the first failure.
    private(set) var current = Duration.zero
    private var updatedAt: Instant?

    init(initial: Duration, max: Duration, memory: Duration? = nil) {
        self.initial = initial
        self.max = max
        self.memory = memory ?? max * 2
    }

    /// The backoff of image pulls: ten seconds to five minutes.
    static var kubernetes: BackOff { BackOff(initial: .seconds(10), max: .seconds(300)) }

    /// The backoff of container restarts, up to the node's maximum (KEP-5593).
    static func crashLoop(max: Duration) -> BackOff {
        BackOff(initial: Swift.min(.seconds(10), max), max: max, memory: .seconds(600))
    }

    /// The end of the backoff after a failure at `failure`; nil if the retry is due at once.
    func retry(after failure: Instant) -> Instant? {
        guard self.current > .zero, !self.isForgotten(at: failure) else { return nil }
        return failure + self.current
    }

    /// Records an attempt that follows a failure at `failure`, so that the next delay is longer.
    mutating func advance(failure: Instant, now: Instant) {
        if self.isForgotten(at: failure) { self.current = .zero }
        self.current = self.current == .zero ? self.initial : Swift.min(self.current * 2, self.max)
        self.updatedAt = now
    }

    /// True if the backoff has reset.
    private func isForgotten(at failure: Instant) -> Bool {
        guard let updatedAt = self.updatedAt else { return false }
        return failure - updatedAt > self.memory
    }
}
