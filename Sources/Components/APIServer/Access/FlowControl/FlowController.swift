internal import Core
internal import KubernetesAPI
internal import Synchronization

/// API Priority and Fairness: runs, queues or rejects requests according to the cluster's FlowSchemas and priority
/// levels. State: `Mutex`; waiting requests are resumed after the lock is released.
final class FlowController: Sendable {
    private static let sweepInterval = Duration.milliseconds(250)

    private let schemas: ObjectMirror<FlowControlV1.FlowSchema>
    private let levels: ObjectMirror<FlowControlV1.PriorityLevelConfiguration>
    private let totalSeats: Int
    /// Maximum time a request may be queued before it is rejected.
    private let waitMax: Duration
    private let clock: any WallClock
    private let start: Instant
    private let state = Mutex(FlowState())
    /// Signals that a request was queued: no timer runs while the queues are empty.
    private let queued = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    /// Nil when the kinds of flow control are not served.
    init?(_ stored: StoredObjects, _ watchCaches: WatchCaches, totalSeats: Int, waitMax: Duration) {
        guard let schemas = stored.of(FlowControlV1.FlowSchema.self),
            let levels = stored.of(FlowControlV1.PriorityLevelConfiguration.self)
        else { return nil }
        self.schemas = ObjectMirror(schemas, watchCaches)
        self.levels = ObjectMirror(levels, watchCaches)
        self.totalSeats = totalSeats
        self.waitMax = waitMax
        self.clock = stored.clock
        self.start = stored.clock.steady()
    }

    private var now: Duration { self.clock.steady() - self.start }

    /// Follows the flow control objects and rejects requests that have waited too long, until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.schemas.run() }
            group.addTask { await self.levels.run() }
            group.addTask {
                for await _ in self.queued.stream {
                    repeat {
                        guard (try? await self.clock.sleep(for: Self.sweepInterval)) != nil else { return }
                        self.sweep()
                    } while self.state.withLock({ $0.hasWaiting })
                }
            }
        }
    }

    /// A number that rises with every change to the objects.
    var generation: UInt64 { self.schemas.generation + self.levels.generation }

    /// Returns once the objects that were there when `run()` began are known.
    func waitUntilFilled() async throws {
        try await self.schemas.waitUntilFilled()
        try await self.levels.waitUntilFilled()
    }

    /// Waits until the request may run, and returns its ticket; nil if no FlowSchema matches. Throws `FlowRefused` if
    /// the server is overloaded, and `CancellationError` if the request is cancelled while it waits.
    func enter(_ request: ServerRequest, seats: Int) async throws -> FlowTicket? {
        let now = self.now
        let (answer, wakes) = self.state.withLock { state in
            let wakes = self.refresh(&state, now: now)
            let (answer, more) = state.enter(request, seats: seats, deadline: now + self.waitMax, now: now)
            return (answer, wakes + more)
        }
        Self.tell(wakes)
        switch answer {
        case .unmatched: return nil
        case .starts(let ticket): return ticket
        case .refused(let ticket): throw FlowRefused(ticket: ticket)
        case .waits(let ticket):
            self.queued.continuation.yield()
            try await self.wait(ticket)
            return ticket
        }
    }

    /// Releases the seats of a finished request.
    func leave(_ ticket: FlowTicket) {
        let now = self.now
        Self.tell(self.state.withLock { $0.leave(ticket.id, now: now) })
    }

    /// The numbers that `/metrics` shows.
    func snapshot() -> (statistics: FlowStatistics, levels: [String: FlowDispatcher.Level]) {
        self.sweep()
        return self.state.withLock { ($0.statistics, $0.dispatcher.levels) }
    }

    private func wait(_ ticket: FlowTicket) async throws {
        do {
            try await withTaskCancellationHandler {
                try await withCheckedThrowingContinuation { continuation in
                    let result = self.state.withLock { $0.suspend(ticket.id, continuation) }
                    if let result { continuation.resume(with: result) }
                }
            } onCancel: {
                let now = self.now
                Self.tell(self.state.withLock { $0.abandon(ticket.id, now: now) })
            }
        } catch is FlowRefused {
            throw FlowRefused(ticket: ticket)
        }
    }

    private func sweep() {
        let now = self.now
        Self.tell(self.state.withLock { self.refresh(&$0, now: now) + $0.expire(now: now) })
    }

    /// Reconfigures the state if the FlowSchemas or priority levels have changed.
    private func refresh(_ state: inout FlowState, now: Duration) -> [FlowState.Wake] {
        let generations = (self.schemas.generation, self.levels.generation)
        guard generations != state.generations else { return [] }
        return state.configure(
            FlowMatcher(self.schemas.all),
            self.levels.all.map { PriorityLevel($0) },
            generations: generations,
            totalSeats: self.totalSeats,
            now: now
        )
    }

    private static func tell(_ wakes: [FlowState.Wake]) {
        for wake in wakes { wake.continuation.resume(with: wake.result) }
    }
}
