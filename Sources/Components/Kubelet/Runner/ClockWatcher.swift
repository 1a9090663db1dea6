internal import Core

/// Detects steps of the machine's clock. After a step, the times in tokens issued earlier no longer match the API
/// server's clock, so it rejects them as expired or not yet valid.
struct ClockWatcher: Sendable {
    private static let interval = Duration.seconds(10)
    /// The largest step that is ignored. The API server accepts a skew of one minute.
    private static let toleration = Duration.seconds(30)

    let clock: any WallClock

    /// The wall clock's lead over the monotonic clock.
    var lead: Duration { self.clock.now() - self.steady() }

    /// The steady time of the watched clock.
    func steady() -> Instant { self.clock.steady() }

    /// True if the wall clock was stepped since `lead` was measured.
    func wasSet(since lead: Duration) -> Bool {
        let change = self.lead - lead
        return max(change, .zero - change) > Self.toleration
    }

    /// Calls `wasSet` after every step of the clock, until the task is cancelled.
    func run(_ wasSet: () -> Void) async {
        var lead = self.lead
        while (try? await self.clock.tick(every: Self.interval)) != nil {
            guard self.wasSet(since: lead) else { continue }
            lead = self.lead
            wasSet()
        }
    }
}

extension KubeletContext {
    var clockWatcher: ClockWatcher { ClockWatcher(clock: self.clock) }
}
