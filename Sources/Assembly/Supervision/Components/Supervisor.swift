internal import Core
package import Logging
internal import Synchronization

/// Keeps components running. A component that throws or returns is restarted after a pause, which grows with repeated
/// failures. During startup the error is thrown instead, because the user who started the node can fix the cause.
///
/// State: `Mutex`.
package final class Supervisor: Sendable {
    private struct State {
        var lives: [String: ComponentLife] = [:]
        /// The time at which startup ends; nil if it lasts until `didStart()` is called.
        var startEnds: Instant?
    }

    private let clock: any WallClock
    private let process: (processTable: ProcessTable, role: ProcessRole)?
    private let record: ComponentRecord?
    private let state: Mutex<State>

    /// - Parameters:
    ///   - startTime: the duration of startup; nil if it lasts until `didStart()` is called.
    ///   - process: the table in which a node's other processes see the components' health. If it is given, startup
    ///     ends at the latest when the whole node has started.
    ///   - record: the file in which `martlet status` sees the components' health.
    package init(
        startTime: Duration? = nil,
        sharing process: (processTable: ProcessTable, role: ProcessRole)? = nil,
        record: ComponentRecord? = nil,
        clock: any WallClock = SystemWallClock()
    ) {
        self.clock = clock
        self.process = process
        self.record = record
        self.state = Mutex(State(startEnds: startTime.map { clock.steady() + $0 }))
    }

    /// The table that this process shares with the others of its node; nil for a component that runs alone.
    package var processTable: ProcessTable? { self.process?.processTable }

    /// Ends the startup phase. From now on, components that end are restarted.
    package func didStart() {
        self.state.withLock { $0.startEnds = self.clock.steady() }
    }

    /// Runs a component until the task is cancelled.
    package func run(_ name: String, logger: Logger, _ body: @Sendable () async throws -> Void) async throws {
        while true {
            self.change(name) { $0.started(now: self.clock.steady()) }
            let cause = await Self.cause(ofEndOf: name, body)
            try Task.checkCancellation()
            let pause = self.change(name) { $0.ended(cause, now: self.clock.steady()) }
            if self.isStarting { throw cause }
            logger.error(
                "component exited, restarting",
                metadata: [LogKey.component: "\(name)", LogKey.error: "\(cause)", LogKey.duration: "\(pause)"]
            )
            try await self.clock.sleep(for: pause)
        }
    }

    /// Runs `life`, and restarts it whenever it ends, until cancelled. When it first reports that it is ready, startup
    /// ends and `didBecomeReady` is called.
    package func runNode(
        logger: Logger,
        didBecomeReady: @escaping @Sendable () async throws -> Void,
        life: @escaping @Sendable (_ ready: @escaping @Sendable () -> Void) async throws -> Void
    ) async throws {
        let (readiness, ready) = AsyncStream.makeStream(of: Void.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.run("node", logger: logger) { try await life { ready.finish() } } }
            group.addTask {
                for await _ in readiness {}
                try Task.checkCancellation()
                self.didStart()
                try await didBecomeReady()
            }
            for try await _ in group {}
        }
    }

    private var isStarting: Bool {
        guard self.process?.processTable.supervisor.hasStarted != true else { return false }
        return self.state.withLock { state in state.startEnds.map { self.clock.steady() < $0 } ?? true }
    }

    private func change<Result>(_ name: String, _ edit: (inout ComponentLife) -> Result) -> Result {
        self.state.withLock { state in
            let result = edit(&state.lives[name, default: ComponentLife()])
            if let process = self.process { process.processTable[process.role].publish(state.lives) }
            self.record?.write(state.lives, clock: self.clock)
            return result
        }
    }

    private static func cause(ofEndOf name: String, _ body: () async throws -> Void) async -> any Error {
        do {
            try await Loop.$component.withValue(name) { try await body() }
            return PartEnded(name: name)
        } catch {
            return error
        }
    }
}
