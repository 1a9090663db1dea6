import Core
import FoundationEssentials
import TestSupport
import Testing

/// The verdicts on loops that really rest, hang or fail.
struct LoopTests {
    private let table = LoopTable()
    private let clock = ManualWallClock()

    /// Runs a loop until it sleeps on the clock, and returns the stuck loops after some time has passed for the table.
    private func stuck(after duration: Duration, _ body: @escaping @Sendable () async throws -> Void) async throws
        -> [LoopHealth]
    {
        try await LoopTable.$current.withValue(self.table) {
            async let _ = Loop.run("sync") { try await body() }
            try await self.clock.waitForSleeper()
            let reports = (0..<Int(duration / LoopTable.interval)).map { _ in self.table.check(now: self.clock.now()) }
            return (reports.compactMap(\.self).last ?? []).filter(\.isStuck)
        }
    }

    @Test func aLoopMayRestForAnyTime() async throws {
        #expect(try await self.stuck(after: .seconds(3600)) { try await self.clock.tick(every: .seconds(7200)) } == [])
    }

    @Test(arguments: [(55, []), (70, ["sync"])]) func anyOtherWaitIsWork(seconds: Int, names: [String]) async throws {
        let stuck = try await self.stuck(after: .seconds(seconds)) { try await self.clock.sleep(for: .seconds(7200)) }
        #expect(stuck.map(\.name) == names)
    }

    @Test func theRestOfAChildProvesNothing() async throws {
        let stuck = try await self.stuck(after: .seconds(70)) {
            async let child: Void = self.clock.tick(every: .seconds(7200))
            try await child
        }
        #expect(stuck.map(\.name) == ["sync"])
    }

    @Test(arguments: [("list", []), ("write", ["the list fails"])])
    func aLoopWithABlockerIsStuckEvenIfItRests(success: String, blockers: [String]) async throws {
        let stuck = try await self.stuck(after: .seconds(70)) {
            Loop.addBlocker(to: "list") { "the list fails" }
            Loop.removeBlocker(to: success == "list" ? "list" : "write")
            try await self.clock.tick(every: .seconds(7200))
        }
        #expect(stuck.compactMap(\.blocker) == blockers)
    }

    @Test func theEndOfOneBlockerLeavesTheOthers() async throws {
        let stuck = try await self.stuck(after: .seconds(70)) {
            Loop.addBlocker(to: "list") { "the list fails" }
            Loop.addBlocker(to: "write") { "the write fails" }
            Loop.removeBlocker(to: "write")
            try await self.clock.tick(every: .seconds(7200))
        }
        #expect(stuck.compactMap(\.blocker) == ["the list fails"])
    }

    @Test func theHealthThatEarlierReleasesWriteIsRead() throws {
        let json = #"{"name":"kubelet/eviction","stuckSince":7,"obstacle":"the list fails"}"#
        let health = try JSONDecoder().decode(LoopHealth.self, from: Data(json.utf8))
        #expect(health == LoopHealth(name: "kubelet/eviction", stuckSince: 7, blocker: "the list fails"))
    }

    @Test func aLoopThatHasEndedIsForgotten() async throws {
        _ = try await self.stuck(after: .seconds(70)) { try await self.clock.sleep(for: .seconds(7200)) }
        #expect(self.table.check(now: self.clock.now()) == [])
    }
}
