internal import Core
internal import KubernetesAPI
internal import Store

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
        await self.run(keeping: { try self.objects.codec.decode($0) }, reset: reset, change: change)
    }

    /// Follows the store like `run(reset:change:)`, for a kind with too many objects to have them all in memory.
    /// - Parameter reduce: returns the part of an object that is needed; nil to treat the object as absent.
    func run<Part>(
        keeping reduce: (StoredValue) throws -> Part?,
        reset: ([[UInt8]: Part]) -> Void,
        change: ([UInt8], Part?) -> Void
    ) async {
        while !Task.isCancelled {
            do {
                try await self.follow(keeping: reduce, reset: reset, change: change)
            } catch {
                // The store has failed, or no longer has the changes: start over.
                try? await self.clock.sleep(for: .milliseconds(100))
            }
        }
    }

    private func follow<Part>(
        keeping reduce: (StoredValue) throws -> Part?,
        reset: ([[UInt8]: Part]) -> Void,
        change: ([UInt8], Part?) -> Void
    ) async throws {
        // Listing only after the window has begun lets the changes since the list come from it, not from the store.
        _ = try await self.watchCache.currentRevision()
        let range = self.objects.codec.keys.range(namespace: nil)
        var fresh: [[UInt8]: Part] = [:]
        var cursor = try await self.objects.store.visit(start: range.start, end: range.end) {
            fresh[$0.key] = try reduce($0)
        }
        reset(exchange(&fresh, with: [:]))
        while true {
            let batch = try await self.watchCache.next(after: cursor)
            for event in batch.events { change(event.key, try event.currentValue.flatMap(reduce)) }
            cursor = batch.revision
        }
    }
}
