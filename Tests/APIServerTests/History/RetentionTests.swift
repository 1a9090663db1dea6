import Core
import Logging
import Store
import Synchronization
import TestSupport
import Testing

@testable import APIServer

/// The revisions that the store keeps, and those that ordinary clients may still read.
struct RetentionTests {
    /// One key in a store whose compactor a test runs by hand.
    private struct Scene {
        static let key = Array("/registry/configmaps/default/a".utf8)

        let store: MemoryStore
        let clock: ManualWallClock
        let history: StoreHistory
        let compactor: Compactor

        init(
            _ retention: HistoryRetention,
            store: MemoryStore = MemoryStore(),
            clock: ManualWallClock = ManualWallClock()
        ) {
            let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            self.store = store
            self.clock = clock
            self.history = StoreHistory(store: store, retention: retention, serverID: "a", clock: clock, logger: logger)
            self.compactor = Compactor(history: self.history, clock: clock, logger: logger)
        }

        /// Writes the key every 20 minutes, and compacts up to the write before. Returns the revisions.
        func write(times: Int, bytes: Int = 10) async throws -> [Int64] {
            var revisions: [Int64] = []
            for _ in 0..<times {
                self.clock.advance(by: .seconds(1200))
                _ = try await RecordedStore(history: self.history).put(Self.key, [UInt8](repeating: 1, count: bytes))
                revisions.append(try await self.store.currentRevision())
                await self.history.flush()
                if let horizon = revisions.dropLast().last { try await self.compactor.compact(horizon: horizon) }
            }
            return revisions
        }

        func readable(_ revisions: [Int64], in store: (any KeyValueStore)? = nil) async -> [Int64] {
            var found: [Int64] = []
            for revision in revisions where (try? await (store ?? self.store).get(Self.key, revision: revision)) != nil
            {
                found.append(revision)
            }
            return found
        }

        var segmentCount: Int64 {
            get async throws {
                try await self.store.count(start: Array("/martlet/".utf8), end: Array("/martlet0".utf8), revision: 0)
            }
        }
    }

    @Test func onlyTheWritesOfOneIntervalEndItEarly() async throws {
        var retention = HistoryRetention(duration: .zero)
        retention.quotaBytes = 1_600_000
        let scene = Scene(retention)
        func write() async throws -> Int64 {
            _ = try await RecordedStore(history: scene.history).put(Scene.key, [UInt8](repeating: 1, count: 60_000))
            return try await scene.store.currentRevision()
        }
        var horizon: Int64 { scene.history.horizon.load(ordering: .relaxed) }
        async let _ = scene.compactor.run()
        var revisions: [Int64] = []
        for _ in 0..<4 {
            try await scene.clock.waitForSleeper()
            #expect(horizon == revisions.dropLast().last ?? 0)
            revisions.append(try await write())
            try await scene.clock.waitForSleeper()
            scene.clock.advance(by: Compactor.interval)
        }
        try await scene.clock.waitForSleeper()
        _ = [try await write(), try await write()]
        #expect(try await becomesTrue(within: .seconds(60), every: .milliseconds(5)) { horizon == revisions.last })
    }

    @Test func largeWritesWaitForACompactorThatIsBehind() async throws {
        var retention = HistoryRetention(duration: .zero)
        retention.quotaBytes = 1_600_000
        let scene = Scene(retention)
        let store = RecordedStore(history: scene.history)
        let large = [UInt8](repeating: 1, count: 250_000)
        _ = try await store.put(Scene.key, large)
        async let held = store.put(Scene.key, large)
        try await scene.clock.waitForSleeper()
        _ = try await store.put(Scene.key, [2])
        #expect(try await scene.store.get(Scene.key).value?.value == [2])
        await scene.history.growth.awaitNextCompaction(atMost: .zero)
        scene.clock.advance(by: .seconds(1))
        _ = try await held
        #expect(try await scene.store.get(Scene.key).value?.value == large)
    }

    @Test func versionsAndTheirJournalExpireWithAge() async throws {
        let scene = Scene(HistoryRetention(duration: .seconds(3600)))
        let revisions = try await scene.write(times: 9)
        #expect(await scene.readable(revisions) == revisions.suffix(4))
        #expect(try await scene.segmentCount == 4)
    }

    @Test func largeVersionsExpireSooner() async throws {
        let scene = Scene(HistoryRetention(bytesMax: 25_000))
        let revisions = try await scene.write(times: 9, bytes: 10_000)
        #expect(await scene.readable(revisions) == revisions.suffix(3))
        #expect(try await scene.history.timeline().bytes <= 25_000)
    }

    @Test func aVersionCountsAlsoIfItShrinksBeforeItsDeletion() async throws {
        let scene = Scene(HistoryRetention())
        let store = RecordedStore(history: scene.history)
        scene.history.mark(try await store.currentRevision())
        _ = try await store.put(Scene.key, [UInt8](repeating: 1, count: 10_000), expectedModRevision: 0, lease: 0)
        _ = try await store.put(Scene.key, [1])
        _ = try await store.delete(Scene.key, expectedModRevision: nil)
        #expect(try await scene.history.timeline().bytes > 10_000)
    }

    /// The conformance suite waits for a continue token to expire.
    @Test func ordinaryReadsExpireAsInKubernetesAlsoAfterARestart() async throws {
        let scene = Scene(HistoryRetention())
        let revisions = try await scene.write(times: 4)
        #expect(await scene.readable(revisions) == revisions)
        #expect(await scene.readable(revisions, in: RecordedStore(history: scene.history)) == revisions.suffix(2))
        let restarted = Scene(HistoryRetention(), store: scene.store, clock: scene.clock)
        try await restarted.compactor.resume()
        #expect(await scene.readable(revisions, in: RecordedStore(history: restarted.history)) == revisions.suffix(2))
    }

    @Test func aFullStoreGivesUpItsHistory() async throws {
        let scene = Scene(HistoryRetention())
        let revisions = try await scene.write(times: 6)
        scene.store.blocker.withLock { $0 = "the disk is full" }
        try await scene.compactor.compact(horizon: revisions[4])
        #expect(await scene.readable(revisions) == revisions.suffix(2))
        #expect(try await scene.history.timeline().oldest.revision == revisions[4])
    }

    @Test func turningTheHistoryOffRemovesItsJournal() async throws {
        let scene = Scene(HistoryRetention())
        let revisions = try await scene.write(times: 3)
        try await Scene(HistoryRetention(duration: .zero), store: scene.store).compactor.compact(horizon: revisions[2])
        #expect(await scene.readable(revisions) == [revisions[2]])
        #expect(try await scene.segmentCount == 0)
    }

    @Test func theLongestNamesDoNotBlockTheJournal() async throws {
        let scene = Scene(HistoryRetention())
        let user = String(repeating: " ", count: 5000)
        StoreHistory.$user.withValue(user) {
            for length in [1024, 100_000] {
                for revision in Int64(1)...300 {
                    scene.history.record([UInt8](repeating: 10, count: length), revision: revision, written: 0)
                }
            }
        }
        await scene.history.flush()
        #expect(try await scene.segmentCount == 1)
    }
}
