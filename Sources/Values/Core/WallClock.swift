internal import Dispatch
internal import Glibc

/// A component's time source: the system clock, or a simulated one in tests.
public protocol WallClock: Sendable {
    /// The present moment.
    func now() -> Instant

    /// Returns monotonic time, which changes to the wall clock do not affect.
    func steady() -> Instant

    /// Suspends the task for `duration` of steady time; throws `CancellationError` if the task is cancelled.
    func sleep(for duration: Duration) async throws

    /// Suspends periodic work until its next turn, which comes after `interval` at the latest: a clock may bring it
    /// forward to share a wake-up. Missed turns are not made up for. Throws as `sleep` does.
    func tick(every interval: Duration) async throws
}

extension WallClock {
    /// Returns `now()`, which is correct for a clock that is never adjusted.
    public func steady() -> Instant { self.now() }

    /// Sleeps in real time.
    ///
    /// The standard library keeps the memory of a cancelled sleep, 700 bytes, until its deadline. A loop that starts a
    /// long timeout for every event would grow by that much each time, so long sleeps get a timer that can be removed.
    /// - Throws: `CancellationError` if the task is cancelled.
    public func sleep(for duration: Duration) async throws {
        guard duration > .seconds(30) else { return try await ContinuousClock().sleep(for: duration) }
        // SAFETY: a Dispatch source may be cancelled from any thread, also before it is activated.
        nonisolated(unsafe) let timer = DispatchSource.makeTimerSource(queue: .global())
        timer.schedule(deadline: .now() + .nanoseconds(Int(duration.nanoseconds)))
        timer.setEventHandler { timer.cancel() }
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                timer.setCancelHandler { continuation.resume() }
                timer.activate()
            }
        } onCancel: {
            timer.cancel()
        }
        try Task.checkCancellation()
    }

    /// Sleeps for the whole interval.
    /// - Throws: `CancellationError` if the task is cancelled.
    public func tick(every interval: Duration) async throws {
        try await Loop.rest { try await self.sleep(for: interval) }
    }
}

/// The system's clock.
public struct SystemWallClock: WallClock {
    private static let steadyClock = SteadyClock()

    /// Makes the clock.
    public init() {}

    public func now() -> Instant {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        return Instant(nanosecondsSinceEpoch: Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec))
    }

    public func steady() -> Instant { Self.steadyClock.now() }
}
