internal import Synchronization

/// Lets many wait for one answer: while a call runs, whoever wants another shares its outcome. State: `Mutex`.
final class SharedCall<Value: Sendable>: Sendable {
    private let running = Mutex<Task<Value, any Error>?>(nil)

    var isRunning: Bool { self.running.withLock { $0 != nil } }

    /// The outcome of the call that runs, or else of `body`. Whoever goes away does not end it for the others.
    func run(_ body: @escaping @Sendable () async throws -> Value) async throws -> Value {
        let task = self.running.withLock { running in
            if let task = running { return task }
            // The bridge between the many who wait: a child of one of them would end with that one.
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
