internal import KubernetesAPI
internal import RPCMessages
internal import Synchronization

/// Passes the changes of the node's pods on to the watchers of the pods API. Without a watcher, it neither reads nor
/// keeps any pod.
///
/// State: `Mutex`, under which the pods are read, so that every watcher sees their changes in order.
final class PodFeed: Sendable {
    struct Event: Sendable {
        let type: PodsAPI.EventType
        let pod: CoreV1.Pod
    }

    private struct State {
        var watchers: [Int: AsyncStream<Event>.Continuation] = [:]
        var nextID = 0
        /// The pods as the watchers were last told, by UID.
        var pods: [String: CoreV1.Pod] = [:]
    }

    /// The number of events by which a watcher may fall behind, as in Kubernetes.
    static let backlogMax = 100

    private let state = Mutex(State())

    /// Runs a watcher with the present pods and their later changes. These end if it falls too far behind.
    func watch(
        from list: () -> [CoreV1.Pod],
        _ body: ([CoreV1.Pod], AsyncStream<Event>) async throws -> Void
    ) async rethrows {
        let (events, watcher) = AsyncStream<Event>.makeStream(bufferingPolicy: .bufferingOldest(Self.backlogMax))
        let (id, pods) = self.state.withLock { state in
            if state.watchers.isEmpty {
                state.pods = Dictionary(list().map { ($0.metadata.uid, $0) }) { first, _ in first }
            }
            state.nextID += 1
            state.watchers[state.nextID] = watcher
            return (state.nextID, Array(state.pods.values))
        }
        defer {
            self.state.withLock { state in
                state.watchers[id] = nil
                if state.watchers.isEmpty { state.pods = [:] }
            }
        }
        try await body(pods.sorted { $0.metadata.uid < $1.metadata.uid }, events)
    }

    /// Tells the watchers of a pod, if it has changed.
    /// - Parameter read: returns the pod as it is now; nil if it is gone.
    func update(uid: String, _ read: () -> CoreV1.Pod?) {
        self.state.withLock { state in
            guard !state.watchers.isEmpty else { return }
            let new = read()
            guard let event = Self.event(from: exchange(&state.pods[uid], with: new), to: new) else { return }
            for (id, watcher) in state.watchers {
                guard case .dropped = watcher.yield(event) else { continue }
                watcher.finish()
                state.watchers[id] = nil
            }
        }
    }

    private static func event(from old: CoreV1.Pod?, to new: CoreV1.Pod?) -> Event? {
        if let new { return old == new ? nil : Event(type: old == nil ? .added : .modified, pod: new) }
        guard let metadata = old?.metadata else { return nil }
        let names = CoreV1.Pod {
            $0.metadata.namespace = metadata.namespace
            $0.metadata.name = metadata.name
            $0.metadata.uid = metadata.uid
        }
        return Event(type: .deleted, pod: names)
    }
}
