internal import Core

/// Decides when a component that has ended is restarted, and whether it is healthy. It does no I/O.
package struct ComponentLife {
    /// The uptime after which a component that failed counts as healthy again.
    static let steadyTime = Duration.seconds(10)

    private(set) var startedAt: Instant?
    private(set) var lastFailure: String?
    private var backoff = Backoff(first: .milliseconds(500), max: .seconds(30))

    package init(startedAt: Instant? = nil, lastFailure: String? = nil) {
        self.startedAt = startedAt
        self.lastFailure = lastFailure
    }

    package mutating func started(now: Instant) {
        self.startedAt = now
    }

    /// Records that the component has ended, and returns how long to wait before restarting it.
    package mutating func ended(_ cause: any Error, now: Instant) -> Duration {
        if self.isSteady(now: now) { self.backoff.reset() }
        self.startedAt = nil
        self.lastFailure = "\(cause)"
        return self.backoff.next()
    }

    /// The reason the component is unhealthy; nil when it is healthy.
    func failure(now: Instant) -> String? {
        self.isSteady(now: now) ? nil : self.lastFailure
    }

    private func isSteady(now: Instant) -> Bool {
        self.startedAt.map { now - $0 >= Self.steadyTime } ?? false
    }
}
