internal import Core
internal import KubernetesClient

extension SharedInformers {
    /// Runs the informers, and `pass` again and again once their caches are filled, until it throws or the task is
    /// cancelled.
    func run(repeating pass: () async throws -> Void) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.run() }
            await self.waitForSync()
            while true {
                try Task.checkCancellation()
                try await pass()
            }
        }
    }

    /// Runs the informers, and `body` for the phase that their caches stand for. When the phase changes, `body` is
    /// cancelled and run for the next; once it has returned nothing wakes up until then.
    /// - Parameter wakeup: signalled by the informers' handlers.
    func run<Phase: Equatable & Sendable>(
        wakeup: WakeupSignal,
        phase: @escaping @Sendable () -> Phase,
        _ body: @escaping @Sendable (Phase) async throws -> Void
    ) async throws {
        try await self.run(repeating: {
            let current = phase()
            try await withThrowingTaskGroup(of: Bool.self) { group in
                group.addTask {
                    try await body(current)
                    return false
                }
                group.addTask {
                    while !Task.isCancelled, phase() == current { await wakeup.wait() }
                    return true
                }
                for try await isOver in group where isOver { break }
                group.cancelAll()
            }
        })
    }
}
