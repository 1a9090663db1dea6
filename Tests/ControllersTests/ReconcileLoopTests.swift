import ControllerRuntime
import Core
import Synchronization
import Testing

struct ReconcileLoopTests {
    /// Notes each sleep, and ends it at once.
    private final class HastyClock: WallClock {
        let sleeps = Mutex<[Duration]>([])

        func now() -> Instant { Instant(nanosecondsSinceEpoch: 0) }

        func sleep(for duration: Duration) async throws { self.sleeps.withLock { $0.append(duration) } }
    }

    @Test func eachPassSetsTheTimeOfTheNext() async {
        let clock = HastyClock()
        var answers: [ReconcileLoop.Next] = [
            .within(.seconds(2)), .atOnce, .atTick(every: .seconds(3)), .afterPause(.seconds(4)), .done,
        ]
        await ReconcileLoop(clock: clock).run { answers.removeFirst() }
        let sleeps = clock.sleeps.withLock { $0 }
        #expect(answers.isEmpty)
        #expect(sleeps == [.seconds(2), .seconds(3), .seconds(4)])
    }

    @Test func aChangeDuringAPassLeadsToAnotherAfterTheGatheringTime() async {
        let clock = HastyClock()
        let loop = ReconcileLoop(clock: clock, gatheringTime: .seconds(1))
        var answers: [ReconcileLoop.Next] = [.onChange, .done]
        await loop.run {
            loop.noteChange()
            return answers.removeFirst()
        }
        let sleeps = clock.sleeps.withLock { $0 }
        #expect(answers.isEmpty)
        #expect(sleeps == [.seconds(1)])
    }
}
