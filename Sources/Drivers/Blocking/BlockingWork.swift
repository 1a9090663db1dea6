internal import Core

/// Runs calls that block (files, mounts, other programs) on threads of their own, off the cooperative pool.
///
/// A call on a share whose server is away may never return, and cannot be interrupted. So each activity of each pod has
/// threads of its own, up to a limit, and no call waits for those of another pod or another activity. Calls outside
/// of `perform` and `attempt` are the node's own, and must not touch what a pod has chosen.
package enum BlockingWork {
    /// The threads for one kind of the node's own work, so that it cannot exhaust those of another kind.
    package struct Pool: Sendable {
        fileprivate let lane: CallTracker.Lane

        package init(_ name: String, threadsMax: Int) {
            self.lane = CallTracker.Lane(name: name, threadsMax: threadsMax)
        }

        package static let common = Pool("common", threadsMax: 16)
    }

    /// The pod for which work is done.
    package struct Pod: Sendable {
        let uid: String
        let name: String

        package init(uid: String, namespace: String, name: String) {
            self.uid = uid
            // Of an orphan only the UID may be known.
            self.name = name.isEmpty ? uid : "\(namespace)/\(name)"
        }
    }

    /// A call for a pod that makes no progress. It is thrown to a caller that has stopped waiting.
    package struct Stall: Error, Hashable, Sendable, CustomStringConvertible {
        /// The pod's namespace and name.
        package var pod: String
        /// A phrase that follows "to", such as "mount volumes".
        package var activity: String
        /// The time since the call's last progress.
        package var duration: Duration

        /// The text has no duration, so that the events of repeated attempts are counted as one.
        package var description: String { "timed out waiting to \(self.activity): the file system does not answer" }
    }

    /// The pod and the activity to which the calls of a task belong.
    struct Scope: Sendable {
        let pod: Pod
        let lane: CallTracker.Lane
        /// The activity with its object.
        let description: String
        /// The stall after which a call that is not needed is given up.
        let timeout: Duration
        let isNeeded: @Sendable () -> Bool
    }

    /// The stall after which a pod counts as stuck.
    private static let stallMax = Duration.seconds(10)
    private static let threadsPerActivityMax = 16
    private static let dispatcher = CallDispatcher()
    @TaskLocal private static var scope: Scope?

    /// Runs `body` on another thread and returns its result. Cancellation does not stop it once it has begun.
    /// - Parameter pool: the threads to use outside of `perform` and `attempt`.
    /// - Throws: the error of `body`, a `CancellationError` if it has not run, or a `Stall` if it was given up.
    package static func run<Value: Sendable>(
        _ pool: Pool = .common,
        _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try Task.checkCancellation()
        let call = BlockingCall(lane: Self.scope?.lane ?? pool.lane, scope: Self.scope)
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { (caller: CheckedContinuation<Value, any Error>) in
                call.prepare(body, for: caller)
                Self.dispatcher.submit(call)
            }
        } onCancel: {
            Self.dispatcher.cancel(call)
        }
    }

    /// Runs a step of a pod's life. Its calls of `run` wait for as long as they take.
    /// - Parameters:
    ///   - activity: a phrase that follows "to". It is constant, which bounds the threads of a pod.
    ///   - isNeeded: once this is false, a call that is stuck throws a `Stall`, and goes on without its caller.
    package static func perform<Value>(
        _ activity: StaticString,
        for pod: Pod,
        while isNeeded: @escaping @Sendable () -> Bool = { true },
        body: () async throws -> Value
    ) async rethrows -> Value {
        let lane = CallTracker.Lane(pod: pod.uid, name: "\(activity)", threadsMax: Self.threadsPerActivityMax)
        let scope = Scope(pod: pod, lane: lane, description: lane.name, timeout: Self.stallMax, isNeeded: isNeeded)
        return try await Self.$scope.withValue(scope) { try await body() }
    }

    /// Runs work for a pod that others wait for, such as a measurement. Its calls of `run` take turns on one thread.
    /// - Parameters:
    ///   - activity: a phrase that follows "to". It is constant, which bounds the threads of a pod.
    ///   - object: the end of that phrase in messages.
    ///   - timeout: the stall after which a call throws a `Stall`, and goes on without its caller. Until it has
    ///     returned, further calls throw at once.
    package static func attempt<Value>(
        _ activity: StaticString,
        _ object: String = "",
        for pod: Pod,
        timeout: Duration,
        body: () async throws -> Value
    ) async rethrows -> Value {
        let lane = CallTracker.Lane(pod: pod.uid, name: "\(activity)", threadsMax: 1)
        let description = object.isEmpty ? lane.name : "\(lane.name) \(object)"
        let scope = Scope(pod: pod, lane: lane, description: description, timeout: timeout, isNeeded: { false })
        return try await Self.$scope.withValue(scope) { try await body() }
    }

    /// The longest stall of each pod of this process that is stuck, in the order of their names.
    package static var stuckPods: [Stall] {
        let stalls = Self.dispatcher.stalls.filter { $0.duration >= Self.stallMax }
        let longest = Dictionary(stalls.map { ($0.pod, $0) }) { $0.duration >= $1.duration ? $0 : $1 }
        return longest.values.sorted { $0.pod < $1.pod }
    }
}
