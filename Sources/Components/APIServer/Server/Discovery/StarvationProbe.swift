internal import Core
internal import Synchronization

/// Detects thread starvation of the cooperative pool that serves ordinary requests.
///
/// Health checks run on threads of their own, so that they are answered under load. Their own progress therefore says
/// nothing about other requests. State: `Mutex`.
final class StarvationProbe: Sendable {
    private typealias Attempt = (didRun: StartGate, deadline: Instant)

    private let priority: TaskPriority
    private let timeout: Duration
    /// The system's clock even in a simulation, because the threads are real.
    private let clock = SystemWallClock()
    private let attempt = Mutex<Attempt?>(nil)

    /// - Parameters:
    ///   - priority: selects the threads to test.
    ///   - timeout: the longest time that a task may wait for one of them.
    init(priority: TaskPriority = .medium, timeout: Duration = .seconds(3)) {
        self.priority = priority
        self.timeout = timeout
    }

    /// Starts a task and reports whether it fails to get a thread in time. All callers share the task that is waiting,
    /// so once it is overdue they are answered at once.
    func isStarved() async -> Bool {
        let attempt = self.currentAttempt()
        let timeout = max(attempt.deadline - self.clock.steady(), .zero)
        _ = try? await self.clock.withTimeout(timeout) { try await attempt.didRun.pass() }
        return !attempt.didRun.isOpen
    }

    private func currentAttempt() -> Attempt {
        self.attempt.withLock { attempt in
            if let attempt, !attempt.didRun.isOpen { return attempt }
            let next = (didRun: StartGate(), deadline: self.clock.steady() + self.timeout)
            // Unstructured: awaiting the task would lend it the caller's priority, and with that the caller's threads.
            Task.detached(priority: self.priority) { next.didRun.open() }
            attempt = next
            return next
        }
    }
}
