internal import Synchronization

/// A task that must make progress for as long as it runs, such as a controller, an informer or the kubelet's eviction.
///
/// A loop proves its health by coming to rest: `WallClock.tick` and `WakeupSignal` report that by themselves. Any other
/// wait counts as work, so a loop that hangs is noticed without anybody having foreseen where. The calls below concern
/// the calling task's own loop. They do nothing in other tasks, its children included.
///
/// State: `Mutex`.
package final class Loop: Sendable {
    private struct State {
        var progress: LoopProgress
        /// One for each activity that gets nowhere, the oldest first.
        var blockers: [(activity: String, text: @Sendable () -> String)] = []
        /// True while a test holds the loop up.
        var isStalled = false
    }

    /// The component whose name the loops of this task and its children get.
    @TaskLocal package static var component = ""
    @TaskLocal private static var inherited: Loop?

    /// False for a piece of work that ends soon, and is only worth naming if it does not.
    let isLasting: Bool
    private let owner = Loop.currentTask
    private let prefix = Loop.component
    private let ownName: @Sendable () -> String
    private let state: Mutex<State>

    private init(name: @escaping @Sendable () -> String, timeout: Duration, isLasting: Bool) {
        self.ownName = name
        self.isLasting = isLasting
        self.state = Mutex(State(progress: LoopProgress(timeout: timeout)))
    }

    /// The component's name and the loop's own: `kubelet/eviction`.
    var name: String { self.prefix.isEmpty ? self.ownName() : "\(self.prefix)/\(self.ownName())" }

    private static var currentTask: Int? { withUnsafeCurrentTask { $0?.hashValue } }

    private static var own: Loop? { Self.inherited.flatMap { $0.owner == Self.currentTask ? $0 : nil } }

    /// Runs `body` as a loop of the `LoopTable` that this task has inherited, if any.
    /// - Parameters:
    ///   - timeout: the time without progress after which it counts as stuck. Nothing is cancelled.
    ///   - isLasting: false for a single piece of work, such as the reconcile of one object.
    package static func run<Value>(
        _ name: @autoclosure @escaping @Sendable () -> String,
        timeout: Duration = LoopTable.timeout,
        isLasting: Bool = true,
        _ body: () async throws -> Value
    ) async rethrows -> Value {
        guard let table = LoopTable.current else { return try await body() }
        let loop = Loop(name: name, timeout: timeout, isLasting: isLasting)
        table.add(loop)
        defer { table.remove(loop) }
        return try await Self.$inherited.withValue(loop) { try await body() }
    }

    /// Waits for the next work, which may take any time.
    package static func rest<Value, Failure>(_ wait: () async throws(Failure) -> Value) async throws(Failure) -> Value {
        guard let loop = Self.own else { return try await wait() }
        loop.state.withLock { $0.progress.beginRest() }
        defer { loop.state.withLock { $0.progress.endRest() } }
        let value = try await wait()
        #if DEBUG
            while loop.state.withLock({ $0.isStalled }), !Task.isCancelled {
                try? await SystemWallClock().sleep(for: .milliseconds(10))
            }
        #endif
        return value
    }

    /// Reports progress of a loop that has more work at once, and so does not rest.
    package static func advance() {
        Self.own?.state.withLock { $0.progress.advance() }
    }

    /// Reports that the loop gets nowhere, even if it rests, until `removeBlocker` is called for the activity.
    /// - Parameter text: says what it waits for or what fails. It is called only if the loop gets stuck.
    package static func addBlocker(to activity: StaticString, _ text: @escaping @Sendable () -> String) {
        Self.own?.state.withLock { state in
            if let place = state.blockers.firstIndex(where: { $0.activity == activity.description }) {
                state.blockers[place].text = text
            } else {
                state.blockers.append((activity.description, text))
            }
        }
    }

    /// Reports that an activity no longer holds the loop up.
    package static func removeBlocker(to activity: StaticString) {
        Self.own?.state.withLock { state in
            guard !state.blockers.isEmpty else { return }
            state.blockers.removeAll { $0.activity == activity.description }
            if state.blockers.isEmpty { state.progress.recover() }
        }
    }

    /// Adds the blocker of an activity, or removes it if `text` is nil.
    package static func setBlocker(to activity: StaticString, _ text: String?) {
        guard let text else { return Self.removeBlocker(to: activity) }
        Self.addBlocker(to: activity) { text }
    }

    /// Takes one look at the loop, and returns its health if it is stuck.
    func check(now: Instant) -> LoopHealth? {
        let (progress, blocker) = self.state.withLock { state in
            state.progress.check(isHeld: state.isStalled || !state.blockers.isEmpty, now: now)
            return (state.progress, state.blockers.first?.text)
        }
        guard let since = progress.stuckSince else { return nil }
        return LoopHealth(name: self.name, stuckSince: since.secondsSinceEpoch, blocker: blocker?())
    }

    #if DEBUG
        /// Keeps the loop from its next work, or lets it go on.
        func stall(_ isStalled: Bool) { self.state.withLock { $0.isStalled = isStalled } }
    #endif
}

extension AsyncIteratorProtocol {
    /// Returns the next element. The wait for it is the rest of the caller's `Loop`.
    package mutating func nextAfterRest() async throws(Failure) -> Element? {
        try await Loop.rest { () async throws(Failure) in try await self.next(isolation: #isolation) }
    }
}

extension ThrowingTaskGroup where ChildTaskResult == Void, Failure == any Error {
    /// Adds a part, as `addPart` does, whose task is a `Loop`.
    package mutating func addLoop(
        _ name: String,
        timeout: Duration = LoopTable.timeout,
        _ body: @escaping @Sendable () async throws -> Void
    ) {
        self.addPart(name) { try await Loop.run(name, timeout: timeout) { try await body() } }
    }
}
