import NIOCore
import Testing
import Transport

struct EventLoopExecutorTests {
    private let loop = TransportLoops.shared.next()

    @Test func onlyTheBodyAndItsChildrenRunOnTheLoop() async {
        let places = await self.loop.host {
            let atFirst = self.loop.inEventLoop
            async let inChild = self.loop.inEventLoop
            let inOtherTask = await Task { self.loop.inEventLoop }.value
            return [atFirst, await inChild, inOtherTask, self.loop.inEventLoop]
        }
        #expect(!self.loop.inEventLoop)
        #expect(places == [true, true, false, true])
    }

    @Test func theBodyIsCancelledWithItsCaller() async {
        let pipe = BytePipe()
        let caller = Task {
            try await self.loop.host {
                _ = await pipe.next()
                try Task.checkCancellation()
            }
        }
        caller.cancel()
        await #expect(throws: CancellationError.self) { try await caller.value }
    }
}
