/// Time that only goes forward, at its own pace, whatever becomes of the machine's clock: for durations, back-offs and
/// deadlines. It begins at the wall clock's time, so that its moments look alike; they are not to be shown to anybody.
package struct SteadyClock: Sendable {
    private let origin = SystemWallClock().now()
    private let start = ContinuousClock.now

    /// Starts the clock. Moments of two such clocks are not to be compared.
    package init() {}

    /// The present moment.
    package func now() -> Instant { self.origin + (ContinuousClock.now - self.start) }
}
