internal import Dispatch
internal import Synchronization

/// Gives threads to the calls that a `CallTracker` lets run, and watches those of pods for stalls. State: `Mutex`.
final class CallDispatcher: Sendable {
    private struct State {
        var tracker = CallTracker()
        var calls: [CallTracker.CallID: BlockingCall] = [:]
        var isReviewDue = false
    }

    /// Stalls are counted in reviews and not by a clock, so that a machine that was suspended has none.
    private static let reviewSeconds = 1
    /// The stall after which a cancelled task stops waiting, so that no pod keeps its component from stopping.
    private static let timeoutWhenCancelled = Duration.seconds(2)

    private let threads = ElasticThreads()
    private let state = Mutex(State())

    /// Runs a call now, or when its lane has room.
    func submit(_ call: BlockingCall) {
        let (mayRun, needsReview) = self.state.withLock { state -> (Bool, Bool) in
            let needsReview = call.scope != nil && !state.isReviewDue
            if needsReview { state.isReviewDue = true }
            state.calls[call.id] = call
            return (state.tracker.add(call.id, to: call.lane), needsReview)
        }
        if mayRun { self.start(call) } else { self.giveUpIfStalled(call) }
        if needsReview { self.scheduleReview() }
    }

    /// Ends a call that waits. One that runs goes on.
    func cancel(_ call: BlockingCall) {
        call.markCancelled()
        if self.withdraw(call) { call.fail(with: CancellationError()) }
    }

    /// The stalls of the calls that are made for pods.
    var stalls: [BlockingWork.Stall] { self.callsOfPods.compactMap(self.stall) }

    private var callsOfPods: [BlockingCall] { self.state.withLock { $0.calls.values.filter { $0.scope != nil } } }

    private func start(_ call: BlockingCall) {
        self.threads.submit { call.execute { self.finish(call) } }
    }

    private func finish(_ call: BlockingCall) {
        let next = self.state.withLock { state -> BlockingCall? in
            state.calls[call.id] = nil
            guard let id = state.tracker.finish(call.id, in: call.lane) else { return nil }
            return state.calls[id]
        }
        if let next { self.start(next) }
    }

    @discardableResult
    private func withdraw(_ call: BlockingCall) -> Bool {
        self.state.withLock { state in
            guard state.tracker.withdraw(call.id, from: call.lane) else { return false }
            state.calls[call.id] = nil
            return true
        }
    }

    // MARK: Stalls

    private func scheduleReview() {
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(Self.reviewSeconds)) { self.review() }
    }

    private func review() {
        let calls = self.callsOfPods
        for call in calls {
            guard let time = call.processorTime else { continue }
            self.state.withLock {
                $0.tracker.sample(call.id, in: call.lane, processorTime: time, after: .seconds(Self.reviewSeconds))
            }
        }
        for call in calls { self.giveUpIfStalled(call) }
        let isDue = self.state.withLock { state in
            state.isReviewDue = state.calls.values.contains { $0.scope != nil }
            return state.isReviewDue
        }
        if isDue { self.scheduleReview() }
    }

    private func giveUpIfStalled(_ call: BlockingCall) {
        guard let scope = call.scope, let stall = self.stall(of: call) else { return }
        let isUnwanted = stall.duration >= scope.timeout && !scope.isNeeded()
        guard isUnwanted || (call.isCancelled && stall.duration >= Self.timeoutWhenCancelled) else { return }
        self.withdraw(call)
        call.fail(with: stall)
    }

    private func stall(of call: BlockingCall) -> BlockingWork.Stall? {
        self.state.withLock { state in
            guard let blocker = state.tracker.blocker(of: call.id, in: call.lane),
                let scope = state.calls[blocker.id]?.scope
            else { return nil }
            return BlockingWork.Stall(pod: scope.pod.name, activity: scope.description, duration: blocker.stall)
        }
    }
}
