internal import Core
internal import Synchronization

/// Broadcasts container events to all listeners. A listener that falls behind loses the oldest events, which is safe
/// because it also relists periodically.
final class EventHub: Sendable {
    private static let backlogMax = 1024

    private struct State {
        var next = 0
        var listeners: [Int: AsyncStream<CRI.ContainerEventResponse>.Continuation] = [:]
    }
    private let state = Mutex(State())
    private let records: RecordStore
    private let clock: any WallClock

    init(records: RecordStore, clock: any WallClock) {
        self.records = records
        self.clock = clock
    }

    /// Events from now on, until the reader goes away.
    func listen() -> AsyncStream<CRI.ContainerEventResponse> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: CRI.ContainerEventResponse.self,
            bufferingPolicy: .bufferingNewest(Self.backlogMax)
        )
        let number = self.state.withLock { state in
            state.next += 1
            state.listeners[state.next] = continuation
            return state.next
        }
        continuation.onTermination = { [weak self] _ in
            self?.state.withLock { $0.listeners[number] = nil }
        }
        return stream
    }

    /// Publishes an event about a container or a sandbox. For a sandbox, `id` and `sandboxID` are the same.
    /// - Parameter record: the last record of a removed sandbox. Without it, the kubelet would relist every pod.
    func publish(
        _ type: CRI.ContainerEventType,
        of id: String,
        sandbox sandboxID: String,
        record: SandboxRecord? = nil
    ) {
        let listeners = self.state.withLock { Array($0.listeners.values) }
        // Making an event takes some work.
        guard !listeners.isEmpty else { return }
        let sandbox = record ?? self.records.sandboxes[sandboxID]
        let event = CRI.ContainerEventResponse {
            $0.containerId = id
            $0.containerEventType = type
            $0.createdAt = self.clock.now().nanosecondsSinceEpoch
            if let sandbox { $0.podSandboxStatus = sandbox.status }
            $0.containersStatuses = self.records.containers(ofSandbox: sandboxID).map(\.status)
        }
        for listener in listeners { listener.yield(event) }
    }
}
