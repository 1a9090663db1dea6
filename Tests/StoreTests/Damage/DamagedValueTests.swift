import Foundation
import MVCC
import RPC
import Testing
import Wire

@testable import Store

/// A value that rots on the disk is refused by name. The rest of the store goes on, writes included, and so does the
/// process; the value is repaired by writing it anew.
@Suite struct DamagedValueTests {
    private static let key = Array("/rotten".utf8)

    /// A store of which one value is not any more what it was.
    private static func rottenStore() async throws -> WrittenStore {
        let store = try await WrittenStore(20)
        let member = try await WrittenStore.open(store.path)
        let value = Array("what was written".utf8)
        _ = try await member.put(Self.key, Array("what was there before".utf8))
        _ = try await member.put(Self.key, value)
        await member.shutdown()
        let state = URL(fileURLWithPath: store.path + "/state/state.mdb")
        var bytes = try Data(contentsOf: state)
        var start = bytes.startIndex
        // Each copy of the page that is still in the file.
        while let found = bytes.range(of: Data(value), in: start..<bytes.endIndex) {
            bytes[found.lowerBound] ^= 0x01
            start = found.upperBound
        }
        #expect(start > bytes.startIndex)
        try bytes.write(to: state)
        return store
    }

    private static func health(_ port: Int) async throws -> String { try await PlainAnswer.get("/health", port).text }

    @Test func isRefusedByNameWhileAllElseGoesOn() async throws {
        let store = try await Self.rottenStore()
        try await withServedStore(dataDirectory: store.path) { port, member in
            let error = await #expect(throws: StoreError.self) { try await member.get(Self.key) }
            #expect(error?.code == .damaged)
            let name = "\(store.path)/state/state.mdb: the value of \"/rotten\" is damaged"
            #expect(error?.message.hasPrefix(name) == true, "\(error?.message ?? "")")
            let list = await #expect(throws: StoreError.self) {
                try await member.list(start: [0], end: [0], limit: 0, revision: 0)
            }
            #expect(list?.message == error?.message)
            for (key, value) in store.values { #expect(try await member.get(key).value?.value == value) }
            #expect(try await Self.health(port) == #"{"health":"false","reason":"ALARM CORRUPT"}"#)
            _ = try await member.put([1], [1])
            _ = try await member.delete([1], expectedModRevision: nil)
        }
    }

    /// In a cluster somebody always watches: they are to hear of it, though what was there can not be told.
    @Test(arguments: [false, true]) func isRepairedByWritingOrDeletingIt(isDeletion: Bool) async throws {
        let store = try await Self.rottenStore()
        try await withServedStore(dataDirectory: store.path) { port, member in
            await #expect(throws: StoreError.self) { try await member.get(Self.key) }
            let before = try await member.currentRevision()
            let watch = try await member.watch(start: Self.key, end: [], from: before + 1)
            let other = try await member.watch(start: [1], end: [], from: before + 1)
            if isDeletion {
                let outcome = try await member.delete(Self.key, expectedModRevision: nil)
                guard case .deleted(let previous, before + 1) = outcome else {
                    Issue.record("\(outcome)")
                    return
                }
                #expect(previous.key == Self.key && previous.value.isEmpty)
            } else {
                _ = try await member.put(Self.key, [7])
            }
            let value = try await member.get(Self.key).value?.value
            #expect(value == (isDeletion ? nil : [7]))
            // Who watches the key has to look at it anew, as after a compaction.
            let expired = await #expect(throws: StoreError.self) { for try await _ in watch {} }
            #expect(expired?.code == .compacted)
            _ = try await member.put([1], [1])
            var events = other.makeAsyncIterator()
            let batch = try await events.next()
            #expect(batch?.events.map(\.value.value) == [[1]])
            #expect(try await Self.health(port) == #"{"health":"true","reason":""}"#)
        }
    }

    @Test func isNamedByASnapshotAndInTheStatus() async throws {
        let store = try await Self.rottenStore()
        try await withServedStore(dataDirectory: store.path) { port, member in
            let error = await #expect(throws: (any Error).self) {
                try await saveSnapshot(of: port, to: store.path + "/snapshot.db")
            }
            #expect("\(error as Any)".contains("/rotten"))
            #expect(member.damagedKeys == ["/rotten"])
            try await EtcdKind.withClient(of: port) { client in
                let status = try await client.call(Etcd.MaintenanceService.status, Etcd.StatusRequest())
                #expect(status.errors == ["memberID:\(member.memberID) alarm:CORRUPT ", #"damaged key: "/rotten""#])
            }
        }
    }

    /// Compaction cannot find the version before the damaged one, which must not come back with a restore.
    @Test(arguments: [false, true]) func doesNotStopSnapshotsOnceItIsDeleted(isCompacted: Bool) async throws {
        let store = try await Self.rottenStore()
        let target = try TemporaryDirectory()
        var revision: Int64 = 0
        try await withServedStore(dataDirectory: store.path) { port, member in
            _ = try await member.delete(Self.key, expectedModRevision: nil)
            _ = try await member.put([1], [1])
            _ = try await member.delete([1], expectedModRevision: nil)
            revision = try await member.currentRevision()
            if isCompacted { try await member.compact(at: revision) }
            try await member.waitForSweep(through: revision)
            try await saveSnapshot(of: port, to: target.path + "/snapshot.db")
            #expect(member.alarms.isEmpty)
        }
        _ = try StoreRestore(path: target.path + "/snapshot.db", dataDirectory: target.path + "/restored").run()
        let restored = try await WrittenStore.open(target.path + "/restored")
        #expect(try await restored.get(Self.key).value == nil)
        #expect(try await store.check(restored) == 0)
        #expect(try await restored.currentRevision() == revision)
        await restored.shutdown()
    }

    /// A transaction that rests on the value is refused, and those beside it are not.
    @Test func doesNotEndAMemberThatHasToCompareIt() async throws {
        let store = try await Self.rottenStore()
        let comparison = Comparison(KeyRange(key: Self.key), .equal, .value([1]))
        let command = Command.transaction(
            Transaction(comparisons: [comparison], failure: [.put(PutOperation(key: [9], value: []))])
        )
        try await withServedStore(dataDirectory: store.path) { _, member in
            let before = try await member.currentRevision()
            async let first = member.put([1], [1])
            let refused = Task { try await member.submit(command) }
            async let second = member.put([2], [2])
            await #expect(throws: StoreError.self) { _ = try await refused.value }
            _ = try await (first, second)
            #expect(try await member.currentRevision() == before + 2)
        }
        // Nor is it done after all when the log is replayed.
        try await withServedStore(dataDirectory: store.path) { _, member in
            let values = try await (member.get([9]).value, member.get([2]).value)
            #expect(values.0 == nil)
            #expect(values.1?.value == [2])
        }
    }
}
