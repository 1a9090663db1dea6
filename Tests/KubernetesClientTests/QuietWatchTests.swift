import Core
import KubernetesAPI
import TestSupport
import Testing
import Transport

@testable import KubernetesClient

struct QuietWatchTests {
    private let clock = ManualWallClock()
    private let table = LoopTable()

    /// A feed whose watches have no event, and fail after a while. The loops are checked while each is open.
    private func feed(failingWith error: any Error, after duration: Duration) -> ObjectFeed<String> {
        ObjectFeed(
            scope: InformerScope(CoreV1.Service.self),
            pageSize: 0,
            page: { _ in ObjectList(items: [], resourceVersion: "1") },
            watch: { _ in
                return {
                    self.clock.advance(by: duration)
                    let reports = (0..<20).compactMap { _ in self.table.check(now: self.clock.now()) }
                    throw reports.joined().contains(where: \.isStuck) ? Stuck() : error
                }
            }
        )
    }

    private struct Stuck: Error {}

    @Test(arguments: [(true, 40, false), (true, 0, true), (false, 40, true)])
    func onlyWatchesThatLastUntilTheirConnectionIsCutAreSound(isCut: Bool, seconds: Int, getsStuck: Bool) async throws {
        let error: any Error = isCut ? TransportError(.connectionLost, "cut") : StatusError(.internalError, "on fire")
        let feed = self.feed(failingWith: error, after: .seconds(seconds))
        var wasStuck = false
        try await LoopTable.$current.withValue(self.table) {
            try await Loop.run("informer") {
                let logger = CapturedLog().logger
                let cursor = ObjectFeed.Cursor(feed, from: "1", clock: self.clock, seed: 1, logger: logger)
                for _ in 0..<4 {
                    if case .failed(is Stuck, _) = try await cursor.next() { wasStuck = true }
                    self.clock.advance(by: Reflector.maxDelay)
                }
            }
        }
        #expect(wasStuck == getsStuck)
    }
}
