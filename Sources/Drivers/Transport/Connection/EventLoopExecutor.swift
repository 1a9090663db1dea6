package import NIOCore

extension EventLoop {
    /// Runs `body` and its child tasks on this loop's thread (SE-0417). A task that only moves bytes between the loop's
    /// channels then wakes no other thread. `body` must neither block nor compute for long.
    package func host<Value: Sendable, Failure>(_ body: @escaping @Sendable () async throws(Failure) -> Value)
        async throws(Failure) -> Value
    {
        // `withTaskExecutorPreference` would begin on the caller's thread (findings/swift-executor-preference.sh).
        let task = Task(executorPreference: EventLoopExecutor(self)) { () -> Result<Value, Failure> in
            do throws(Failure) { return .success(try await body()) } catch { return .failure(error) }
        }
        let result = await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            task.cancel()
        }
        return try result.get()
    }
}

/// Runs the jobs of tasks on an event loop.
private final class EventLoopExecutor: TaskExecutor {
    private let eventLoop: any EventLoop

    init(_ eventLoop: any EventLoop) {
        self.eventLoop = eventLoop
    }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        self.eventLoop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
