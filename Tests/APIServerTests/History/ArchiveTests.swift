import Core
import Documents
import Foundation
import Logging
import Store
import Synchronization
import TestSupport
import Testing
import Transport

@testable import APIServer

/// What the history keeps once it has outgrown its size.
struct ArchiveTests {
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    private static let maps = "/api/v1/namespaces/default/configmaps"
    private static let key = Array("/registry/a".utf8)

    private static func history(of store: MemoryStore, bytesMax: Int64) -> StoreHistory {
        let retention = HistoryRetention(bytesMax: bytesMax)
        return StoreHistory(store: store, retention: retention, serverID: "a", clock: SystemWallClock(), logger: logger)
    }

    /// Compacts as far as the limit of size asks for.
    private static func compact(_ history: StoreHistory) async throws {
        await history.flush()
        let compactor = Compactor(history: history, clock: SystemWallClock(), logger: Self.logger)
        try await compactor.compact(horizon: history.store.currentRevision())
    }

    @Test func theNoisiestKeysLoseTheirVersionsFirstAndDeletionsLast() {
        var plan = ArchivePlan(start: 0, bytesMax: 160_000)
        func add(_ key: UInt8, bytes: Int64, count: Int64 = 1, isDeleted: Bool = false) {
            for revision in 0..<count {
                plan.add(.init(revisions: revision..<revision + 1, bytes: bytes, isDeleted: isDeleted), of: [key])
            }
        }
        add(0, bytes: 4000, count: 100)
        #expect(plan.keys[[0]]?.gap == 0..<98)
        add(1, bytes: 100)
        add(2, bytes: 140_000, isDeleted: true)
        add(3, bytes: 9000)
        add(4, bytes: 7000)
        plan.finish()
        #expect(plan.keys.filter { $0.value.versions.isEmpty }.keys.map { $0[0] }.sorted() == [3])
        add(5, bytes: 19_000, isDeleted: true)
        plan.finish()
        #expect(plan.keys.filter { !$0.value.versions.isEmpty }.keys.map { $0[0] } == [5])
    }

    @Test func tooManyKeysLetTheArchiveBeginLater() {
        var plan = ArchivePlan(start: 0, bytesMax: 40_000)
        for revision in Int64(1)...1000 {
            plan.add(.init(revisions: 0..<revision, bytes: 1, isDeleted: true), of: Array("\(revision)".utf8))
        }
        plan.finish()
        #expect(plan.bytes <= 40_000 && plan.start > 0 && plan.keys.count == 1000 - plan.start)
    }

    @Test func eventsAndDeadPodsDoNotDisplaceAnEdit() async throws {
        let store = MemoryStore()
        let edited = Array("/registry/configmaps/default/a".utf8)
        for byte in [UInt8(1), 2] { _ = try await store.put(edited, [byte]) }
        let lease = try await store.grantLease(id: 1, timeToLive: 3600).id
        for (resource, count, lease) in [("events", 300, lease), ("pods", 30, 0)] {
            for key in (0..<count).map({ Array("/registry/\(resource)/default/\($0)".utf8) }) {
                _ = try await store.put(key, [UInt8](repeating: 0, count: 2000), expectedModRevision: nil, lease: lease)
                _ = try await store.delete(key, expectedModRevision: nil)
            }
        }
        let archive = VersionArchive(store: store)
        let end = try await store.currentRevision()
        _ = try await archive.update(archive.index(at: end), to: 1..<end, complete: 1, bytesMax: 40_000)
        let copy = try await archive.firstCopy(of: edited, replacedIn: 1...end, at: store.currentRevision())
        #expect(copy?.value.value == [1])
    }

    /// Some writes are missing in the journal, and some passes are cut off before they replace the extent.
    @Test(arguments: 1...UInt64(6)) func eachReadIsTrueOrSaysThatItsVersionIsDropped(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let store = MemoryStore()
        let history = Self.history(of: store, bytesMax: seed % 2 == 0 ? 60_000 : 160_000)
        let all = ResourceKeys.all
        let keys = (0..<50).map { Array("/registry/configmaps/default/\($0)".utf8) }
        var truths: [Int64: [StoredValue]] = [:]
        var answers = (known: 0, dropped: 0)
        for round in 0..<8 {
            for step in 0..<25 {
                let key = keys[step % 3 == 0 ? 1 : Int.random(in: keys.indices, using: &random)]
                let writer: any KeyValueStore = step % 7 == 0 ? store : RecordedStore(history: history)
                let bytes = key == keys[1] ? 6000 : Int.random(in: 1...900, using: &random)
                if Int.random(in: 0..<4, using: &random) == 0 {
                    _ = try await writer.delete(key, expectedModRevision: nil)
                } else {
                    _ = try await writer.put(key, [UInt8](repeating: UInt8(step), count: bytes))
                }
                let page = try await store.list(start: all.start, end: all.end, limit: 0, revision: 0)
                truths[page.revision] = page.values
                if step % 5 == 0 { await history.flush() }
            }
            store.timingOut.withLock { $0 = round % 3 == 2 ? "/martlet/history-archive" : nil }
            try? await Self.compact(history)
            let timeline = try await history.timeline()
            let past = history.store(of: timeline)
            for revision in truths.keys.sorted().filter(timeline.archived.contains) where revision % 4 == 0 {
                let dropped = try await history.droppedKeys(in: all, from: revision, to: revision, of: timeline)
                let truth = truths[revision, default: []].filter { !dropped.contains($0.key) }
                let listed = try await Self.list(past, at: revision)
                #expect(listed.filter { !dropped.contains($0.key) } == truth)
                #expect(Set(listed).isSubset(of: truths[revision, default: []]))
                let key = keys[Int.random(in: keys.indices, using: &random)]
                do {
                    #expect(try await past.get(key, revision: revision).value == truth.first { $0.key == key })
                    answers.known += 1
                } catch is ArchivedStore.DroppedVersion {
                    #expect(dropped.contains(key))
                }
                answers.dropped += dropped.count
            }
        }
        #expect(answers.known > 0 && answers.dropped > 0)
    }

    private static func list(_ store: any KeyValueStore, at revision: Int64) async throws -> [StoredValue] {
        var values: [StoredValue] = []
        while true {
            let start = values.last.map { $0.key + [0] } ?? ResourceKeys.all.start
            let page = try await store.list(start: start, end: ResourceKeys.all.end, limit: 12, revision: revision)
            values += page.values
            guard page.more else { return values }
        }
    }

    @Test func aDeletedSecretOutlivesANoisyObjectAndStaysEncrypted() async throws {
        let store = MemoryStore()
        let file = FileManager.default.temporaryDirectory.path + "/encryption-\(UUID().uuidString).yaml"
        defer { try? FileManager.default.removeItem(atPath: file) }
        try """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers: [{aesgcm: {keys: [{name: a, secret: \(String(repeating: "A", count: 32))}]}}]
        """.write(toFile: file, atomically: true, encoding: .utf8)
        func serve(_ body: (TestServer) async throws -> Void) async throws {
            try await TestServer.run(store: store) {
                $0.history = HistoryRetention(bytesMax: 1 << 20)
                $0.encryptionProviderConfig = file
            } _: {
                try await body($0)
            }
        }
        let secrets = "/api/v1/namespaces/default/secrets"
        var revision: Int64 = 0
        try await serve { server in
            try await eventually { try await store.get(Array("/martlet/history-beginning".utf8)).value != nil }
            try await server.make(Self.maps, #"{"metadata":{"name":"noisy"}}"#)
            try await server.make(secrets, #"{"metadata":{"name":"a"},"stringData":{"k":"precious"}}"#)
            revision = try await store.currentRevision()
            _ = try await server.send("DELETE", secrets + "/a")
            for round in 0..<12 {
                let text = String(repeating: "x", count: 100_000 + round)
                _ = try await server.send(
                    "PUT",
                    Self.maps + "/noisy",
                    #"{"metadata":{"name":"noisy"},"data":{"k":"\#(text)"}}"#
                )
            }
        }
        try await Self.compact(Self.history(of: store, bytesMax: 1 << 20))
        await #expect(throws: StoreError.self) { try await store.get([1], revision: revision) }
        let stored = store.state.withLock { Array($0.values.values) }
        #expect(!stored.contains { $0.value.firstRange(of: Array("precious".utf8)) != nil })
        try await serve { server in
            #expect(
                try await server.send("GET", secrets + "?atRevision=\(revision)")["items.0.data.k"] == "cHJlY2lvdXM="
            )
            let changes = try await server.send("GET", secrets + "/a?history=true")
            #expect(changes["changes.1.type"] == "DELETED" && changes["changes.1.user"] == "admin")
            #expect(changes["dropped"] == nil)
            let noisy = try await server.send("GET", Self.maps + "/noisy?atRevision=\(revision)")
            #expect(noisy.status == 410 && noisy.text.contains("history.maxBytes"))
            let list = try await server.send("GET", Self.maps + "?atRevision=\(revision)")
            #expect(list.status == 200 && !list.text.contains("noisy"))
            #expect(list.headers.first("warning")?.contains("leaves out configmaps default/noisy") == true)
            for path in ["/noisy?history=true", "?history=true"] {
                #expect(try await server.send("GET", Self.maps + path)["dropped"] == ["default/noisy"])
            }
            #expect(try await server.send("GET", Self.maps + "?history=true&labelSelector=a")["dropped"] == [])
        }
    }

    /// Returns a history that has outgrown its size, and whose archive has copies and a gap.
    private static func outgrownHistory(of store: MemoryStore) async throws -> StoreHistory {
        let history = Self.history(of: store, bytesMax: 100_000)
        try await history.beginAnew(under: [1], evenIfSame: false)
        try await Self.write([5000, 10, 10, 200_000], to: history)
        try await Self.compact(history)
        #expect(Self.count("copies", in: store) == 2 && Self.count("gaps", in: store) == 1)
        return history
    }

    private static func write(_ sizes: [Int], to history: StoreHistory) async throws {
        for bytes in sizes {
            _ = try await RecordedStore(history: history).put(Self.key, [UInt8](repeating: 0, count: bytes))
        }
    }

    private static func count(_ records: String, in store: MemoryStore) -> Int {
        store.state.withLock { $0.values.keys.count { $0.starts(with: "/martlet/history-\(records)".utf8) } }
    }

    /// True if one of the store's earlier revisions has a copy.
    private static func retainsCopy(_ store: MemoryStore) -> Bool {
        let earlier = store.state.withLock { $0.history.compactMap(\.previous?.key) }
        return earlier.contains { $0.starts(with: "/martlet/history-copies".utf8) }
    }

    @Test func theArchiveEndsWithAForeignCompaction() async throws {
        let store = MemoryStore()
        let history = try await Self.outgrownHistory(of: store)
        try await store.compact(at: store.currentRevision())
        #expect(try await history.timeline().archived.isEmpty)
        for _ in 0..<2 { try await Self.compact(history) }
        #expect(Self.count("copies", in: store) == 0)
    }

    @Test func aNewKeyEndsTheHistoryOnlyOnce() async throws {
        let store = MemoryStore()
        let history = try await Self.outgrownHistory(of: store)
        try await history.beginAnew(under: [2], evenIfSame: false)
        let revision = try await store.currentRevision()
        _ = try await RecordedStore(history: history).delete(Self.key, expectedModRevision: nil)
        for _ in 0..<2 { try await Self.compact(history) }
        #expect(try await history.timeline().oldest.revision == revision)
        #expect(try await store.get(Self.key, revision: revision).value != nil)
        #expect(Self.count("copies", in: store) == 0 && !Self.retainsCopy(store))
    }

    @Test func noCopyOutlivesItsKeyIfItIsWrittenDuringTheChange() async throws {
        let store = MemoryStore()
        let history = try await Self.outgrownHistory(of: store)
        let copies = store.state.withLock { $0.values.filter { $0.key.starts(with: "/martlet/history-copies".utf8) } }
        try await history.beginAnew(under: [2], evenIfSame: false)
        for (key, copy) in copies { _ = try await store.put(key, copy.value) }
        for _ in 0..<2 { try await Self.compact(history) }
        #expect(Self.count("copies", in: store) == 0 && !Self.retainsCopy(store))
    }

    @Test(arguments: [false, true]) func aFullStoreGivesUpTheArchive(isExternal: Bool) async throws {
        let store = MemoryStore()
        let history = try await Self.outgrownHistory(of: store)
        store.blocker.withLock { $0 = "database space exceeded" }
        store.hidesBlocker.withLock { $0 = isExternal }
        let revision = try await store.currentRevision()
        try await Self.compact(history)
        #expect(store.state.withLock(\.compacted) == revision)
        #expect(["archive", "copies", "gaps"].map { Self.count($0, in: store) } == [0, 0, 0])
    }

    @Test func expiredVersionsGoAlsoIfTheArchiveCannotBeWritten() async throws {
        let store = MemoryStore()
        let clock = ManualWallClock()
        let retention = HistoryRetention(duration: .seconds(3600), bytesMax: 100_000)
        let history = StoreHistory(store: store, retention: retention, serverID: "a", clock: clock, logger: Self.logger)
        try await Self.write([10, 10], to: history)
        let expired = try await store.currentRevision()
        await history.flush()
        clock.advance(by: .seconds(7200))
        try await Self.write([150_000], to: history)
        store.timingOut.withLock { $0 = "/martlet/history-archive" }
        await #expect(throws: StoreError.self) { try await Self.compact(history) }
        #expect(store.state.withLock(\.compacted) == expired)
    }

    /// The release notes advise this before a return to an earlier build.
    @Test func turningTheHistoryOffRemovesTheArchive() async throws {
        let store = MemoryStore()
        _ = try await Self.outgrownHistory(of: store)
        let off = HistoryRetention(duration: .zero)
        try await Self.compact(
            StoreHistory(store: store, retention: off, serverID: "a", clock: SystemWallClock(), logger: Self.logger)
        )
        #expect(Self.count("copies", in: store) == 0 && Self.count("gaps", in: store) == 0)
    }
}
