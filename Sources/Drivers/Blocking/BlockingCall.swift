internal import Glibc
internal import Synchronization

/// One call of `BlockingWork.run`. Its caller gets one answer: the result, or an earlier error. State: `Mutex`.
final class BlockingCall: Sendable {
    /// Runs the call's body, and returns the step that hands its result to the caller.
    typealias Body = @Sendable () -> @Sendable () -> Void

    private struct State {
        var body: Body?
        /// Nil once the caller has its answer.
        var fail: (@Sendable (any Error) -> Void)?
        /// The processor clock of the thread that runs the body.
        var clock: clockid_t?
        var isCancelled = false
    }

    private static let lastID = Atomic<CallTracker.CallID>(0)

    let id = BlockingCall.lastID.add(1, ordering: .relaxed).newValue
    let lane: CallTracker.Lane
    /// Nil for the node's own work, which is never given up.
    let scope: BlockingWork.Scope?
    private let state = Mutex(State())

    init(lane: CallTracker.Lane, scope: BlockingWork.Scope?) {
        self.lane = lane
        self.scope = scope
    }

    /// Sets the work and its caller.
    func prepare<Value: Sendable>(
        _ work: @escaping @Sendable () throws -> Value,
        for caller: CheckedContinuation<Value, any Error>
    ) {
        let body: Body = {
            let result = Result(catching: work)
            return { caller.resume(with: result) }
        }
        let fail: @Sendable (any Error) -> Void = { caller.resume(throwing: $0) }
        self.state.withLock { state in
            state.body = body
            state.fail = fail
        }
    }

    /// Runs the work on this thread, then `didReturn`, and then answers the caller if that still waits.
    func execute(didReturn: () -> Void) {
        let answer = self.takeBody()?()
        self.state.withLock { $0.clock = nil }
        didReturn()
        if self.takeCaller() != nil { answer?() }
    }

    /// Answers the caller with an error, unless it has its answer.
    func fail(with error: any Error) { self.takeCaller()?(error) }

    func markCancelled() { self.state.withLock { $0.isCancelled = true } }

    var isCancelled: Bool { self.state.withLock { $0.isCancelled } }

    /// The processor time that the call's thread has used; nil unless the call is running.
    var processorTime: Duration? {
        self.state.withLock { state in
            var time = timespec()
            guard let clock = state.clock, clock_gettime(clock, &time) == 0 else { return nil }
            return Duration.seconds(time.tv_sec) + Duration.nanoseconds(time.tv_nsec)
        }
    }

    private func takeBody() -> Body? {
        var clock = clockid_t()
        let own = pthread_getcpuclockid(pthread_self(), &clock) == 0 ? clock : nil
        return self.state.withLock { state in
            state.clock = own
            return state.body.take()
        }
    }

    private func takeCaller() -> (@Sendable (any Error) -> Void)? { self.state.withLock { $0.fail.take() } }
}
