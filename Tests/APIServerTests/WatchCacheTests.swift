import APIRules
import Core
import KubernetesAPI
import Logging
import Store
import Synchronization
import TestSupport
import Testing

@testable import APIServer

struct WatchCacheTests {
    @Test func aDeletionWhoseObjectWasCompactedAwayEndsTheWatch() async throws {
        let resource = GroupVersionResource(group: "", version: "v1", resource: "configmaps")
        let codec = try #require(ResourceRegistry.builtIn.resource(resource).flatMap { StorageCodec($0) })
        let store = MemoryStore()
        let key = Array("/registry/configmaps/default/a".utf8)
        _ = try await store.put(key, [])
        let cache = WatchCache(store: store, codec: codec, budget: CacheBudget().watches)
        async let _ = cache.run(logger: Logger(label: "test"), clock: SystemWallClock())
        let cursor = try await cache.currentRevision()
        store.state.withLock { state in
            state.losesFormerValues = true
            state.isFull = true
        }
        _ = try await store.delete(key, expectedModRevision: nil)
        await #expect(throws: WatchCache.Expired.self) { _ = try await cache.next(after: cursor) }
    }

    @Test(arguments: [(watchers: 63, isCrowded: false), (watchers: 64, isCrowded: true)])
    func aCacheIsCrowdedFrom64Watchers(watchers: Int, isCrowded: Bool) async throws {
        let resource = GroupVersionResource(group: "", version: "v1", resource: "configmaps")
        let definition = try #require(ResourceRegistry.builtIn.resource(resource))
        let store = MemoryStore()
        let cache = WatchCache(
            store: store,
            codec: try #require(StorageCodec(definition)),
            budget: CacheBudget().watches
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await cache.run(logger: Logger(label: "test"), clock: SystemWallClock()) }
            defer { group.cancelAll() }
            for _ in 0..<watchers {
                group.addTask {
                    var cursor = try await cache.currentRevision()
                    while true { cursor = try await cache.next(after: cursor).revision }
                }
            }
            // Not every change finds all watchers waiting.
            var changes = 0
            try await eventually {
                _ = try await store.put(Array("/registry/configmaps/default/a".utf8), [])
                changes += 1
                return changes >= 10 && cache.keepsChangesLong == isCrowded
            }
        }
    }
}
