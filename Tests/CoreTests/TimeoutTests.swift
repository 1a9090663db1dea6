import Core
import Synchronization
import TestSupport
import Testing

struct TimeoutTests {
    private struct Late: Error {}
    private struct Broken: Error {}

    private let clock = ManualWallClock()

    @Test func aRaceEndsOnlyAfterTheLoserHasEnded() async {
        let hasEnded = Atomic(false)
        await race {
            _ = try? await untilCancelled()
            hasEnded.store(true, ordering: .relaxed)
        } against: {
        }
        let result = hasEnded.load(ordering: .relaxed)
        #expect(result)
    }

    @Test func aRaceThrowsTheErrorOfTheWinner() async {
        await #expect(throws: Broken.self) { try await race(untilCancelled) { throw Broken() } }
    }

    @Test func aResultInTimeIsReturnedAndTheTimerIsRemoved() async throws {
        let result = try await self.clock.withTimeout(.seconds(1)) { 7 }
        #expect(result == 7)
        #expect(!self.clock.hasSleepers)
    }

    @Test func aResultOfNilIsNoTimeout() async throws {
        let result = try await self.clock.withTimeout(.seconds(1), throwing: Late()) { Int?.none }
        #expect(result == nil)
    }

    @Test func theTimeoutCancelsTheWork() async throws {
        let task = Task { try await self.clock.withTimeout(.seconds(1), throwing: Late(), untilCancelled) }
        try await self.clock.waitForSleeper()
        self.clock.advance(by: .seconds(1))
        await #expect(throws: Late.self) { try await task.value }
    }

    @Test func cancellationIsNoTimeout() async {
        let task = Task { try await self.clock.withTimeout(.seconds(1), throwing: Late(), untilCancelled) }
        task.cancel()
        await #expect(throws: CancellationError.self) { try await task.value }
    }

    @Test func pollingEndsWithTheFirstValueOrAfterTheTimeout() async throws {
        var looks = 0
        let found: Int = try await self.clock.poll(every: .zero, timeout: .seconds(1), throwing: Late()) {
            looks += 1
            return looks == 3 ? looks : nil
        }
        #expect(found == 3)
        await #expect(throws: Late.self) {
            try await self.clock.wait(every: .zero, timeout: .seconds(3), throwing: Late()) {
                self.clock.advance(by: .seconds(1))
                return false
            }
        }
    }
}
