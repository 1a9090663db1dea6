internal import Synchronization

/// A clock that coalesces timers: ticks fall on whole multiples of their interval since the clock was made, and all
/// that fall on one moment share one timer. Work that is due every 5, 10 and 60 seconds wakes the process every 5.
///
/// State: `Mutex`; sleepers are resumed after it is released.
package final class CoalescingClock: WallClock {
    private typealias Sleepers = [Int: CheckedContinuation<Void, Never>]

    /// The system's clock, for all components of this process.
    package static let system = CoalescingClock(SystemWallClock())

    private let base: any WallClock
    private let origin: Instant
    private let lastID = Atomic(0)
    /// The waiting tasks, by the time at which their shared timer fires.
    private let timers = Mutex<[Instant: Sleepers]>([:])

    /// Coalesces the ticks of `base`.
    package init(_ base: any WallClock) {
        self.base = base
        self.origin = base.steady()
    }

    package func now() -> Instant { self.base.now() }

    package func steady() -> Instant { self.base.steady() }

    package func sleep(for duration: Duration) async throws { try await self.base.sleep(for: duration) }

    package func tick(every interval: Duration) async throws {
        try await Loop.rest { try await self.sleep(untilMultipleOf: interval) }
    }

    private func sleep(untilMultipleOf interval: Duration) async throws {
        let now = self.steady()
        let period = max(1, interval.nanoseconds)
        let moment = now + .nanoseconds(period - (now - self.origin).nanoseconds % period)
        let id = self.lastID.wrappingAdd(1, ordering: .relaxed).newValue
        await withTaskCancellationHandler {
            await withCheckedContinuation { (sleeper: CheckedContinuation<Void, Never>) in
                let isFirst = self.timers.withLock { timers in
                    defer { timers[moment, default: [:]][id] = sleeper }
                    return timers[moment] == nil
                }
                // Unstructured: the timer serves the other sleepers even if this one is cancelled.
                if isFirst { Task { await self.fire(at: moment) } }
                if Task.isCancelled { self.wake(id, before: moment) }
            }
        } onCancel: {
            self.wake(id, before: moment)
        }
        try Task.checkCancellation()
    }

    private func fire(at moment: Instant) async {
        try? await self.base.sleep(for: max(.zero, moment - self.steady()))
        let sleepers = self.timers.withLock { $0.removeValue(forKey: moment) } ?? [:]
        for (_, sleeper) in sleepers.sorted(by: { $0.key < $1.key }) { sleeper.resume() }
    }

    private func wake(_ id: Int, before moment: Instant) {
        self.timers.withLock { $0[moment]?.removeValue(forKey: id) }?.resume()
    }
}
