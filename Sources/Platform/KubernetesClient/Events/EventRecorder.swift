internal import Logs
internal import Synchronization

/// Writes Event objects in the background. `record` never waits, and events that come too fast are dropped, since no
/// component may fail because of them.
///
/// State: `Mutex`. `run` must be running for anything to be written.
package final class EventRecorder: Sendable {
    /// The maximum number of events that wait to be written.
    static let queuedMax = 1000
    /// An event waits this long for an API server that is away, as in client-go.
    private static let retries = (countMax: 12, pause: Duration.seconds(10))

    private struct State {
        var correlator: EventCorrelator
        var queue: [CoreV1.Event] = []
    }

    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    private let wakeup = WakeupSignal()
    private let state: Mutex<State>

    /// Creates a recorder for one component. `host` is the component's node, if it belongs to one.
    package init(
        client: KubernetesClient,
        component: String,
        host: String = "",
        clock: any WallClock,
        logger: Logger
    ) {
        self.client = client
        self.clock = clock
        self.logger = logger
        self.state = Mutex(State(correlator: EventCorrelator(component: component, host: host)))
    }

    /// Records an event about an object.
    package func record(
        _ object: some TypedMessage,
        _ type: EventType,
        reason: String,
        message: String,
        action: EventAction? = nil
    ) {
        self.record(
            CoreV1.ObjectReference(to: object.underlying),
            type,
            reason: reason,
            message: message,
            action: action
        )
    }

    /// Records an event about the referenced object.
    package func record(
        _ reference: CoreV1.ObjectReference,
        _ type: EventType,
        reason: String,
        message: String,
        action: EventAction? = nil
    ) {
        let now = self.clock.now()
        self.state.withLock { state in
            guard state.queue.count < Self.queuedMax else { return }
            state.queue.append(
                state.correlator.observe(reference, type, reason: reason, message: message, action: action, now: now)
            )
        }
        self.wakeup.signal()
    }

    /// Writes until cancelled.
    package func run() async {
        while !Task.isCancelled {
            let events = self.state.withLock { state in
                defer { state.queue = [] }
                return state.queue
            }
            for event in events { await self.write(event) }
            if events.isEmpty { await self.wakeup.wait() }
        }
    }

    private func write(_ event: CoreV1.Event) async {
        for _ in 0..<Self.retries.countMax {
            guard await !self.send(event), (try? await self.clock.sleep(for: Self.retries.pause)) != nil else { return }
        }
    }

    /// - Returns: false if the API server has not answered.
    private func send(_ event: CoreV1.Event) async -> Bool {
        do {
            if event.occurrences == 1 {
                try await self.client.create(event)
            } else {
                try await self.client.update(event)
            }
            self.logger.succeeded(to: "write event")
        } catch let error as StatusError where error.isNamespaceTerminating {
            return true
        } catch let error as StatusError where error.isAlreadyExists || error.isNotFound {
            self.state.withLock { $0.correlator.forget(event) }
        } catch {
            self.logger.failed(to: "write event", cause: error)
            return error is StatusError
        }
        return true
    }
}
