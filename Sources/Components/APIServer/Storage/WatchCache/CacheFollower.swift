internal import Core
internal import KubernetesAPI
internal import Store
internal import Wire

/// Keeps a consumer in sync with all objects of a kind, slightly behind the store.
struct CacheFollower: Sendable {
    private let objects: ResourceStorage
    private let watchCache: WatchCache
    private let clock: any WallClock

    init(_ objects: ResourceStorage, _ watchCaches: WatchCaches) {
        self.objects = objects
        self.clock = watchCaches.clock
        self.watchCache = watchCaches.watchCache(for: objects)
    }

    /// Follows the store until the task is cancelled.
    /// - Parameters:
    ///   - reset: takes all objects as they are, whatever was known before.
    ///   - change: takes one object that has changed; nil when it is gone.
    func run(
        reset: ([[UInt8]: Message]) -> Void,
        change: ([UInt8], Message?) -> Void
    ) async {
        while !Task.isCancelled {
            do {
                try await self.follow(reset: reset, change: change)
            } catch {
                // The follower has fallen behind, or the store failed: start over.
                try? await self.clock.sleep(for: .milliseconds(100))
            }
        }
    }

    private func follow(
        reset: ([[UInt8]: Message]) -> Void,
        change: ([UInt8], Message?) -> Void
    ) async throws {
        _ = try await self.watchCache.currentRevision()
        let range = self.objects.codec.keys.range(namespace: nil)
        let page = try await self.objects.store.list(start: range.start, end: range.end, limit: 0, revision: 0)
        var fresh: [[UInt8]: Message] = [:]
        for value in page.values { fresh[value.key] = try self.objects.codec.decode(value) }
        reset(fresh)
        var cursor = page.revision
        while true {
            let batch = try await self.watchCache.next(after: cursor)
            for event in batch.events { change(event.key, try event.current()) }
            cursor = batch.revision
        }
    }
}
