/// A monotonic clock for durations, back-offs and deadlines, which changes to the system clock do not affect. It starts
/// at the wall clock's time, so its instants look like wall time, but they must not be shown to users.
package struct SteadyClock: Sendable {
    private let origin = SystemWallClock().now()
    private let start = ContinuousClock.now

    /// Starts the clock. Moments of two such clocks are not to be compared.
    package init() {}

    /// The present moment.
    package func now() -> Instant { self.origin + (ContinuousClock.now - self.start) }
}
