internal import KubernetesAPI
internal import Logging
internal import Store
internal import Synchronization

/// The hubs of all resources that are or were watched.
final class WatchHubs: Sendable {
    /// Interval at which the hubs of watched resources advance to the store's revision, for bookmarks.
    private static let progressInterval = Duration.seconds(20)
    private static let pauseAfterFailure = Duration.milliseconds(200)

    private struct HubKey: Hashable {
        var prefix: String
        /// A custom resource is followed in each version for itself, and anew when its definition changes.
        var custom: CustomKind?
    }

    private let store: any KeyValueStore
    private let logger: Logger
    private let hubs = Mutex<[HubKey: WatchHub]>([:])
    private let started: AsyncStream<WatchHub>
    private let starter: AsyncStream<WatchHub>.Continuation

    init(store: any KeyValueStore, logger: Logger) {
        self.store = store
        self.logger = logger
        (self.started, self.starter) = AsyncStream.makeStream()
    }

    /// The hub of a resource; it begins to follow the store when it is first asked for.
    func hub(for objects: ObjectStore) -> WatchHub {
        let codec = objects.codec
        let key = HubKey(prefix: codec.keys.prefix, custom: codec.definition.custom)
        let isConverted = codec.definition.custom?.converter != nil
        let (hub, isNew) = self.hubs.withLock { hubs in
            if let hub = hubs[key] { return (hub, false) }
            let hub = WatchHub(store: isConverted ? objects.store : self.store, codec: codec)
            hubs[key] = hub
            return (hub, true)
        }
        if isNew { self.starter.yield(hub) }
        return hub
    }

    /// Ends the watches of custom resources whose definitions are gone or say something else by now.
    func keep(custom kinds: Set<CustomKind>) {
        let over = self.hubs.withLock { hubs in
            let over = hubs.filter { hub in hub.key.custom.map { !kinds.contains($0) } ?? false }
            for key in over.keys { hubs[key] = nil }
            return over.values
        }
        for hub in over { hub.end() }
    }

    /// Ends the watches of clients.
    func endClients() {
        for hub in self.hubs.withLock({ Array($0.values) }) { hub.endClients() }
    }

    /// Runs the hubs until the task is cancelled.
    func run() async {
        let clock = ContinuousClock()
        await withDiscardingTaskGroup { group in
            group.addTask {
                while (try? await clock.sleep(for: Self.progressInterval)) != nil {
                    for hub in self.hubs.withLock({ Array($0.values) }) { hub.requestProgress() }
                }
            }
            for await hub in self.started {
                group.addTask {
                    await hub.run(logger: self.logger) { try await clock.sleep(for: Self.pauseAfterFailure) }
                }
            }
            group.cancelAll()
        }
    }
}
