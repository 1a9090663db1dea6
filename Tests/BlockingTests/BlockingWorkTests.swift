import Blocking
import Dispatch
import Synchronization
import Testing

@Suite(.timeLimit(.minutes(2))) struct BlockingWorkTests {
    /// Stands for a share: calls wait until it answers.
    private final class Share: Sendable {
        private let answers = DispatchSemaphore(value: 0)
        let calls = Mutex(0)

        func call() {
            self.calls.withLock { $0 += 1 }
            self.answers.wait()
            self.answers.signal()
        }

        func comeBack() { self.answers.signal() }
    }

    private let share = Share()

    private func pod(_ name: String) -> BlockingWork.Pod { BlockingWork.Pod(uid: name, namespace: "n", name: name) }

    private func measure(_ name: String) async -> (any Error)? {
        await BlockingWork.attempt("measure", "/share", for: self.pod(name), timeout: .seconds(1)) {
            do {
                try await BlockingWork.run { self.share.call() }
                return nil
            } catch {
                return error
            }
        }
    }

    @Test func stuckPodsKeepOneThreadEachAndHoldUpNobody() async throws {
        defer { self.share.comeBack() }
        let names = (0..<50).map { "stuck-\($0)" }
        let errors = await (names + names).mapAtOnce { await self.measure($0) }
        #expect(errors.allSatisfy { ($0 as? BlockingWork.Stall)?.activity == "measure /share" })
        #expect(await self.measure("stuck-0") is BlockingWork.Stall)
        #expect(self.share.calls.withLock { $0 } == 50)
        #expect(try await BlockingWork.run { true })
        for name in ["other", "stuck-0"] {
            let answer = try await BlockingWork.perform("start", for: self.pod(name)) {
                try await BlockingWork.run { name }
            }
            #expect(answer == name)
        }
    }

    @Test func aCancelledTaskLeavesItsStuckCall() async {
        defer { self.share.comeBack() }
        let (starts, start) = AsyncStream<Void>.makeStream()
        let task = Task {
            try await BlockingWork.perform("mount", for: self.pod("cancelled")) {
                try await BlockingWork.run {
                    start.finish()
                    self.share.call()
                }
            }
        }
        for await _ in starts {}
        task.cancel()
        await #expect(throws: BlockingWork.Stall.self) { try await task.value }
    }
}
