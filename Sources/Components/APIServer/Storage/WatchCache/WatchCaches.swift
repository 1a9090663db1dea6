internal import APIRules
internal import Core
internal import KubernetesAPI
internal import Logging
internal import Store
internal import Synchronization

/// The caches of all resources that are or were watched.
final class WatchCaches: Sendable {
    /// Interval at which the caches of watched resources advance to the store's revision, for bookmarks.
    private static let progressInterval = Duration.seconds(20)
    /// Interval at which the caches age. With many watchers, a change thus stays for 80 s, where kube-apiserver keeps
    /// it for 75 s.
    private static let ageInterval = Duration.seconds(5)

    private struct CacheKey: Hashable {
        var prefix: String
        /// The custom kind. Each version has its own cache, and gets a new one when its CRD changes.
        var custom: CustomKind?
    }

    /// Work on one cache that takes a task of its own.
    private enum Job {
        case follow(WatchCache)
        case catchUpAndEnd(WatchCache)
    }

    private let store: any KeyValueStore
    private let budget: CacheBudget.Share
    let clock: any WallClock
    private let logger: Logger
    private let watchCaches = Mutex<[CacheKey: WatchCache]>([:])
    private let jobs: AsyncStream<Job>
    private let starter: AsyncStream<Job>.Continuation

    init(store: any KeyValueStore, budget: CacheBudget, clock: any WallClock, logger: Logger) {
        self.store = store
        self.budget = budget.watches
        self.clock = clock
        self.logger = logger
        (self.jobs, self.starter) = AsyncStream.makeStream()
    }

    /// The cache of a resource; it begins to follow the store when it is first asked for.
    func watchCache(for objects: ResourceStorage) -> WatchCache {
        let codec = objects.codec
        let key = CacheKey(prefix: codec.keys.prefix, custom: codec.definition.custom)
        let isConverted = codec.definition.custom?.converter != nil
        let (watchCache, isNew) = self.watchCaches.withLock { watchCaches in
            if let watchCache = watchCaches[key] { return (watchCache, false) }
            let store = isConverted ? objects.store : self.store
            let watchCache = WatchCache(store: store, codec: codec, budget: self.budget)
            watchCaches[key] = watchCache
            return (watchCache, true)
        }
        if isNew { self.starter.yield(.follow(watchCache)) }
        return watchCache
    }

    /// A number that rises with every change to built-in resources; nil unless all have a cache. Starts none.
    func generation(of resources: [ResourceStorage]) -> UInt64? {
        var sum: UInt64 = 0
        for objects in resources {
            let key = CacheKey(prefix: objects.codec.keys.prefix)
            guard let generation = self.watchCaches.withLock({ $0[key] })?.generation else { return nil }
            sum &+= generation
        }
        return sum
    }

    /// Ends the watches of custom resources whose CRDs were deleted or have changed.
    ///
    /// After a change they end at once, and clients resume them under the new definition. A watch of a deleted CRD
    /// cannot be resumed, so it first delivers the deletions of the objects.
    /// - Parameters:
    ///   - kinds: the custom kinds that are served now.
    ///   - served: all resources that are served now.
    func keep(custom kinds: Set<CustomKind>, served: Set<GroupResource>) {
        let over = self.watchCaches.withLock { watchCaches in
            let over = watchCaches.filter { watchCache in watchCache.key.custom.map { !kinds.contains($0) } ?? false }
            for key in over.keys { watchCaches[key] = nil }
            return over.values
        }
        for watchCache in over {
            if served.contains(watchCache.codec.definition.groupResource) {
                watchCache.end()
            } else {
                self.starter.yield(.catchUpAndEnd(watchCache))
            }
        }
    }

    /// Ends the watches of clients.
    func endClients() {
        for watchCache in self.watchCaches.withLock({ Array($0.values) }) { watchCache.endClients() }
    }

    /// Runs the caches until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.visitAll(every: Self.progressInterval) { $0.requestProgress() } }
            group.addTask { await self.visitAll(every: Self.ageInterval) { $0.age() } }
            for await job in self.jobs { group.addTask { await self.run(job) } }
            group.cancelAll()
        }
    }

    private func run(_ job: Job) async {
        switch job {
        case .follow(let watchCache):
            await Loop.run("watch caches") { await watchCache.run(logger: self.logger, clock: self.clock) }
        case .catchUpAndEnd(let watchCache):
            // The watches must also end if the store fails, which the cache reports by itself.
            try? await watchCache.catchUp(clock: self.clock)
            watchCache.end()
        }
    }

    private func visitAll(every interval: Duration, _ visit: (WatchCache) -> Void) async {
        while (try? await self.clock.tick(every: interval)) != nil {
            for watchCache in self.watchCaches.withLock({ Array($0.values) }) { visit(watchCache) }
        }
    }
}
