import Core
import Synchronization
import Testing

struct CoalescingClockTests {
    /// A clock on which a sleep takes no real time.
    private final class LeapingClock: WallClock {
        private let time = Mutex(Instant(nanosecondsSinceEpoch: 1_234_567_890))

        func now() -> Instant { self.time.withLock { $0 } }

        func sleep(for duration: Duration) async throws { self.time.withLock { $0 = $0 + duration } }
    }

    /// In seconds since the clock was made; the last case is a process that was stopped for an hour.
    @Test(arguments: [(0, 10, 10), (3, 10, 10), (7, 5, 10), (10, 10, 20), (41, 60, 60), (3601, 10, 3610)])
    func aTickIsTheNextMultipleOfItsInterval(from: Int, interval: Int, expected: Int) async throws {
        let clock = CoalescingClock(LeapingClock())
        let origin = clock.steady()
        try await clock.sleep(for: .seconds(from))
        try await clock.tick(every: .seconds(interval))
        #expect(clock.steady() - origin == .seconds(expected))
    }

    @Test func cancellationEndsTheWait() async {
        let sleeper = Task { try await CoalescingClock(SystemWallClock()).tick(every: .seconds(86_400)) }
        sleeper.cancel()
        await #expect(throws: CancellationError.self) { try await sleeper.value }
    }

    @Test func aCancelledSleeperLeavesTheTimerToTheOthers() async throws {
        let clock = CoalescingClock(SystemWallClock())
        let sleeper = { Task { try await clock.tick(every: .milliseconds(5)) } }
        let pairs = (0..<100).map { _ in (cancelled: sleeper(), kept: sleeper()) }
        for pair in pairs { pair.cancelled.cancel() }
        for pair in pairs { try await pair.kept.value }
    }
}
