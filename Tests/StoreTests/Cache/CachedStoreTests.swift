import Foundation
import Testing

@testable import Store

/// What only a store with a copy in front of it does; that it keeps the contract, `KeyValueStoreTests` says.
@Suite(.enabled(if: MartletProcess.isBuilt, "martlet is not built at \(MartletProcess.path)"))
struct CachedStoreTests {
    private static let prefix = (start: Array("/registry/".utf8), end: Array("/registry0".utf8))
    private static let key = Array("/registry/a".utf8)

    /// Runs `body` with a cache of a process that it may kill and start again.
    private static func run(
        _ body: (CachedStore, EtcdStore, _ cluster: StoreCluster) async throws -> Void
    ) async throws {
        try await StoreCluster(1).running { cluster in
            let etcd = try cluster.client()
            let store = CachedStore(etcd, start: Self.prefix.start, end: Self.prefix.end, logger: silentLogger)
            try await ensuring(
                { try await store.run { try await body(store, etcd, cluster) } },
                then: { await etcd.shutdown() }
            )
        }
    }

    @Test func whatIsRecentIsToldWithoutTheServer() async throws {
        try await Self.run { store, _, cluster in
            // From now on, which makes it a watch of the copy: once the write is told, the copy has it.
            let watch = try await store.watch(start: Self.key, end: [], from: 0)
            _ = try await store.put(Self.key, [1])
            var batches = watch.makeAsyncIterator()
            #expect(try await batches.next()?.events.map(\.value.value) == [[1]])
            cluster.members[0].signal(SIGSTOP)
            let outcome = try await store.get(Self.key, revision: ReadRevision.recent)
            #expect(outcome.value?.value == [1])
            let page = try await store.list(
                start: Self.prefix.start,
                end: Self.prefix.end,
                limit: 0,
                revision: ReadRevision.recent
            )
            #expect(page.values.map(\.key) == [Self.key])
            cluster.members[0].signal(SIGCONT)
        }
    }

    @Test func whatWasWrittenHereIsAlwaysRecent() async throws {
        try await Self.run { store, _, _ in
            for number in 0..<200 {
                _ = try await store.put(Self.key, [UInt8(number)])
                let outcome = try await store.get(Self.key, revision: ReadRevision.recent)
                #expect(outcome.value?.value == [UInt8(number)])
            }
            _ = try await store.delete(Self.key, expectedModRevision: nil)
            #expect(try await store.get(Self.key, revision: ReadRevision.recent).value == nil)
        }
    }

    @Test func theNewestHasWhatOthersWrote() async throws {
        try await Self.run { store, other, _ in
            for number in 0..<200 {
                _ = try await other.put(Self.key, [UInt8(number)])
                let page = try await store.list(start: Self.prefix.start, end: Self.prefix.end, limit: 0, revision: 0)
                #expect(page.values.map(\.value) == [[UInt8(number)]])
            }
        }
    }

    @Test func aServerThatComesBackIsFollowedAgain() async throws {
        try await Self.run { store, _, cluster in
            _ = try await store.put(Self.key, [1])
            try await cluster.members[0].kill()
            try cluster.start(cluster.members[0])
            _ = try await store.put(Self.key, [2])
            let watch = try await store.watch(start: Self.key, end: [], from: 0)
            _ = try await store.put(Self.key, [3])
            var batches = watch.makeAsyncIterator()
            #expect(try await batches.next()?.events.map(\.value.value) == [[3]])
        }
    }
}
