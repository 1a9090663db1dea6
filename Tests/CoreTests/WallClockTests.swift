import Core
import TestSupport
import Testing

struct WallClockTests {
    private func cancelledSleep(for duration: Duration) async -> Bool {
        let clock = SystemWallClock()
        let sleeper = Task { try await clock.sleep(for: duration) }
        for _ in 0..<3 { await Task.yield() }
        sleeper.cancel()
        if case .failure(is CancellationError) = await sleeper.result { return true }
        return false
    }

    @Test(arguments: [Duration.seconds(29), .seconds(31), .seconds(Int64.max / 2)])
    func cancellationEndsASleep(for duration: Duration) async {
        #expect(await self.cancelledSleep(for: duration))
    }

    /// With the standard library's sleep (Swift 6.3.1), these keep ten megabytes for an hour.
    @Test func cancelledLongSleepsKeepNoMemory() async throws {
        let before = try ResidentMemory.bytes()
        for _ in 0..<20_000 { _ = await self.cancelledSleep(for: .seconds(3600)) }
        #expect(try ResidentMemory.bytes() - before < 3_000_000)
    }
}
