internal import Synchronization

/// Coalesces concurrent calls: while one runs, further callers share its result. State: `Mutex`.
final class SharedCall<Value: Sendable>: Sendable {
    private let running = Mutex<Task<Value, any Error>?>(nil)

    var isRunning: Bool { self.running.withLock { $0 != nil } }

    /// Returns the result of the running call, or else runs `body`. Cancelling one caller does not affect the others.
    func run(_ body: @escaping @Sendable () async throws -> Value) async throws -> Value {
        let task = self.running.withLock { running in
            if let task = running { return task }
            // The task is unstructured, because a child task would be cancelled with the one caller that started it.
            let task = Task {
                defer { self.running.withLock { $0 = nil } }
                return try await body()
            }
            running = task
            return task
        }
        return try await task.value
    }
}
