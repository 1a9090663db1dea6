/// Runs a pass at the start, after every change, and at the time that the last pass asked for. It is a work queue with
/// a single key: passes never overlap, and all changes during one pass lead to one more.
///
/// Any task may call `noteChange`; one task at a time runs the loop.
package struct ReconcileLoop: Sendable {
    /// The time of the next pass.
    package enum Next: Sendable {
        /// Without a wait.
        case atOnce
        /// After a change. No timer runs until then.
        case onChange
        /// After a change, or after this time at the latest.
        case within(Duration)
        /// After a change, or at the clock's next tick of this interval, which other periodic work may share.
        case atTick(every: Duration)
        /// After this time, which a change does not shorten.
        case afterPause(Duration)
        /// Never: the loop returns.
        case done
    }

    private let clock: any WallClock
    private let gatheringTime: Duration
    private let wakeup = WakeupSignal()

    /// Creates a loop that lets `gatheringTime` go by before each pass but the first, to batch changes.
    package init(clock: any WallClock, gatheringTime: Duration = .zero) {
        self.clock = clock
        self.gatheringTime = gatheringTime
    }

    /// Asks for a pass.
    package func noteChange() { self.wakeup.signal() }

    /// Repeats `pass` until it throws or returns `.done`, or the task is cancelled.
    package func run(_ pass: () async throws -> Next) async rethrows {
        while !Task.isCancelled {
            switch try await pass() {
            case .atOnce: Loop.advance()
            case .onChange: await self.wakeup.wait()
            case .within(let duration): await self.wakeup.wait(atMost: duration, on: self.clock)
            case .atTick(let interval): await self.wakeup.wait(orTickEvery: interval, on: self.clock)
            case .afterPause(let duration): try? await Loop.rest { try await self.clock.sleep(for: duration) }
            case .done: return
            }
            if self.gatheringTime > .zero { try? await self.clock.sleep(for: self.gatheringTime) }
        }
    }

    /// Runs the informers, and repeats `pass` once their caches are filled, until it throws or returns `.done`.
    /// - Throws: `CancellationError` if the task is cancelled.
    package func run(with informers: SharedInformers, _ pass: () async throws -> Next) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await informers.run() }
            await informers.waitForSync()
            try await self.run(pass)
            group.cancelAll()
        }
        try Task.checkCancellation()
    }

    /// Does the same as a `Loop` of this name, which counts as stuck after `timeout` without progress.
    package func run(
        _ name: String,
        timeout: Duration = LoopTable.timeout,
        with informers: SharedInformers,
        _ pass: () async throws -> Next
    ) async throws {
        try await Loop.run(name, timeout: timeout) { try await self.run(with: informers, pass) }
    }

    /// Runs the informers, and `body` for the phase that their caches stand for, until cancelled. When the phase
    /// changes, `body` is cancelled and run for the next; once it has returned, nothing runs until then.
    package func run<Phase: Equatable & Sendable>(
        with informers: SharedInformers,
        phase: @escaping @Sendable () -> Phase,
        _ body: @escaping @Sendable (Phase) async throws -> Void
    ) async throws {
        try await self.run(with: informers) {
            let current = phase()
            try await withThrowingTaskGroup(of: Bool.self) { group in
                group.addTask {
                    try await body(current)
                    return false
                }
                group.addTask {
                    await self.run { phase() == current ? .onChange : .done }
                    return true
                }
                for try await isOver in group where isOver { break }
                group.cancelAll()
            }
            return .atOnce
        }
    }
}
