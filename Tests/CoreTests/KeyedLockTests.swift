import Core
import Synchronization
import Testing

struct KeyedLockTests {
    private struct Failure: Error {}

    private final class Holders: Sendable {
        let count = Atomic(0)
    }

    @Test func holdersOfOneNameDoNotOverlap() async {
        let lock = KeyedLock()
        let holders = Holders()
        await withTaskGroup(of: Void.self) { group in
            for _ in 0..<20 {
                group.addTask {
                    await lock.with("name") {
                        let before = holders.count.add(1, ordering: .relaxed).oldValue
                        #expect(before == 0)
                        for _ in 0..<10 { await Task.yield() }
                        holders.count.subtract(1, ordering: .relaxed)
                    }
                }
            }
        }
    }

    @Test func otherNamesAreFree() async {
        let lock = KeyedLock()
        let answer = await lock.with("one") { await lock.with("other") { 7 } }
        #expect(answer == 7)
    }

    @Test func aFailureReleasesTheLock() async throws {
        let lock = KeyedLock()
        await #expect(throws: Failure.self) { try await lock.runToEnd("name") { throw Failure() } }
        #expect(try await lock.runToEnd("name") { 7 } == 7)
    }

    @Test func cancellationDoesNotReachWorkThatRunsToItsEnd() async throws {
        let caller = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return try await KeyedLock().runToEnd("name") { Task.isCancelled }
        }
        #expect(try await caller.value == false)
    }
}
