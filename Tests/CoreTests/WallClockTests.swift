import Core
import Foundation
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
        let before = try Self.residentPages()
        for _ in 0..<20_000 { _ = await self.cancelledSleep(for: .seconds(3600)) }
        #expect((try Self.residentPages() - before) * Int(getpagesize()) < 3_000_000)
    }

    private static func residentPages() throws -> Int {
        let fields = try String(contentsOfFile: "/proc/self/statm", encoding: .utf8).split(separator: " ")
        return try #require(Int(fields[1]))
    }
}
