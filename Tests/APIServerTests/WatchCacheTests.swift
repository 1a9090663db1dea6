import APIRules
import Core
import KubernetesAPI
import Logging
import Store
import TestSupport
import Testing

@testable import APIServer

struct WatchCacheTests {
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
