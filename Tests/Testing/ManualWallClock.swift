package import Core
internal import Synchronization

/// A clock that stands still until a test advances it, which wakes the sleepers that are due.
///
/// State: `Mutex`; sleepers are woken after it is released.
package final class ManualWallClock: WallClock {
    private struct Sleeper {
        var deadline: Instant
        var alarm: AsyncStream<Void>.Continuation
    }

    private struct State {
        var now = SystemWallClock().now()
        var sleepers: [Int: Sleeper] = [:]
        var lastID = 0
    }

    private let state = Mutex(State())

    /// A clock stopped at the present moment.
    package init() {}

    /// True while a task sleeps on this clock.
    package var hasSleepers: Bool { self.state.withLock { !$0.sleepers.isEmpty } }

    package func now() -> Instant { self.state.withLock { $0.now } }

    package func sleep(for duration: Duration) async throws {
        guard duration > .zero else { return try Task.checkCancellation() }
        let (wait, alarm) = AsyncStream.makeStream(of: Void.self)
        let id = self.state.withLock { state in
            state.lastID += 1
            state.sleepers[state.lastID] = Sleeper(deadline: state.now + duration, alarm: alarm)
            return state.lastID
        }
        // Cancellation ends the stream too.
        for await _ in wait {}
        self.state.withLock { $0.sleepers[id] = nil }
        try Task.checkCancellation()
    }

    /// Waits until a task sleeps on this clock. A sleep that begins after an advance is not shortened by it.
    package func waitForSleeper() async throws {
        try await eventually("a task must sleep") { self.hasSleepers }
    }

    /// Moves time forward and wakes the sleepers whose deadline has come.
    package func advance(by duration: Duration) {
        let due = self.state.withLock { state in
            let now = state.now + duration
            let due = state.sleepers.values.filter { $0.deadline <= now }
            state.now = now
            state.sleepers = state.sleepers.filter { $0.value.deadline > now }
            return due
        }
        for sleeper in due { sleeper.alarm.finish() }
    }
}
