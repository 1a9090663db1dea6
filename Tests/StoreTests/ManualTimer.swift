import Core

/// A `ManualClock` as the `WallClock` of a server.
struct ManualTimer: WallClock {
    let clock: ManualClock

    func now() -> Instant { Instant(nanosecondsSinceEpoch: self.clock.now().nanoseconds) }

    func sleep(for duration: Duration) async throws { try await self.clock.wait(until: self.clock.now() + duration) }
}
