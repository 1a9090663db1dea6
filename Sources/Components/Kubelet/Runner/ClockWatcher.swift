internal import Core

/// Notices that the machine's clock was set: tokens that were issued before say other times than the API server's clock
/// does now, so that it takes them no more, or not yet.
struct ClockWatcher: Sendable {
    private static let interval = Duration.seconds(10)
    /// The API server takes what is off by a minute.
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

    /// Calls `wasSet` each time until the task is cancelled.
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
