import Foundation
import TestSupport
import Testing

@testable import Store

/// A store whose log is damaged while what it has applied is whole.
@Suite struct LostLogTests {
    /// Damages a record of the newest segment, or of the oldest; returns the segment's path.
    @discardableResult
    private static func damageLog(of path: String, isOldest: Bool = false) throws -> String {
        let names = try FileManager.default.contentsOfDirectory(atPath: path + "/log").sorted()
        #expect(!isOldest || names.count > 1)
        let segment = "\(path)/log/\(try #require(isOldest ? names.first : names.last))"
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: segment))
        try file.seek(toOffset: 96)
        let byte = try #require(try file.read(upToCount: 1)?.first)
        try file.seek(toOffset: 96)
        try file.write(contentsOf: Data([byte ^ 0x55]))
        try file.close()
        return segment
    }

    /// Damages the last byte that was written to the log.
    private static func damageEndOfLog(of path: String) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: path + "/log").sorted()
        let segment = URL(fileURLWithPath: "\(path)/log/\(try #require(names.last))")
        var bytes = try Data(contentsOf: segment)
        let last = try #require(bytes.lastIndex { $0 != 0 })
        bytes[last] ^= 0x55
        try bytes.write(to: segment)
    }

    @Test func isRefusedWithTheWayOutAndGoesOnFromWhatIsApplied() async throws {
        let store = try await WrittenStore()
        let segment = try Self.damageLog(of: store.path)
        let error = await #expect(throws: StoreError.self) { _ = try await WrittenStore.open(store.path) }
        let message = error?.message ?? ""
        #expect(message.contains("\(segment) at offset "), "\(message)")
        #expect(message.contains("revision \(store.revision)"), "\(message)")
        #expect(error?.intactRevision == store.revision)
        #expect(!message.contains("--force-new-cluster"), "only `martlet store` adds its flags")
        let said = try await MartletProcess.run(["store", "--data-dir", store.path]).errors
        #expect(said.contains("martlet store --data-dir \(store.path) --force-new-cluster`"), "\(said)")

        let forced = try await WrittenStore.open(store.path, forcesNewCluster: true)
        #expect(try await store.check(forced) == 0)
        _ = try await forced.put([1], [1])
        await forced.shutdown()
        // It is a store like any other from here on, whether it is still told so or not.
        let files = try store.files()
        let told = try await WrittenStore.open(store.path, forcesNewCluster: true)
        await told.shutdown()
        #expect(try store.files() == files)
        let again = try await WrittenStore.open(store.path)
        #expect(try await again.get([1]).value?.value == [1])
        _ = try await again.delete([1], expectedModRevision: nil)
        #expect(try await store.check(again) == 0)
        await again.shutdown()
    }

    /// After a power cut the state is as old as its checkpoint. What the log has behind it is kept up to the damage,
    /// and all of it if the damage is to what was applied before.
    @Test(arguments: [false, true]) func keepsWhatTheLogHasBehindTheState(isOldDamage: Bool) async throws {
        let store = try await WrittenStore(20)
        let older = try store.copy()
        let member = try await WrittenStore.open(store.path)
        for number in 0..<8 as Range<UInt8> { _ = try await member.put([number], [number]) }
        await member.shutdown()
        try FileManager.default.removeItem(atPath: store.path + "/state")
        try FileManager.default.copyItem(atPath: older.path + "/state", toPath: store.path + "/state")
        if isOldDamage {
            try Self.damageLog(of: store.path, isOldest: true)
        } else {
            try Self.damageEndOfLog(of: store.path)
        }
        await #expect(throws: StoreError.self) { _ = try await WrittenStore.open(store.path) }

        let forced = try await WrittenStore.open(store.path, forcesNewCluster: true)
        let kept = try await forced.list(start: [0], end: [8], limit: 0, revision: 0).values.map(\.key)
        #expect(kept == (0..<UInt8(kept.count)).map { [$0] })
        #expect(isOldDamage ? kept.count == 8 : kept.count >= 6)
        await forced.shutdown()
    }

    /// Who a lone member was is known to nobody else, and matters to nobody.
    @Test func goesOnUnderAnotherNumberIfItsOwnIsLost() async throws {
        let store = try await WrittenStore(9)
        try Data([1, 2, 3]).write(to: URL(fileURLWithPath: store.path + "/identity"))
        let error = await #expect(throws: StoreError.self) { _ = try await WrittenStore.open(store.path) }
        #expect(error?.advice?.contains("--force-new-cluster") == true, "\(error?.message ?? "")")
        let forced = try await WrittenStore.open(store.path, forcesNewCluster: true)
        #expect(try await store.check(forced) == 0)
        await forced.shutdown()
        let again = try await WrittenStore.open(store.path)
        _ = try await again.put([1], [1])
        await again.shutdown()
    }

    /// The other way round: the log of a young store has everything, so its state can be made anew.
    @Test func makesADamagedStateAnewFromAWholeLog() async throws {
        let store = try await WrittenStore(20)
        let state = URL(fileURLWithPath: store.path + "/state/state.mdb")
        try Data(contentsOf: state).prefix(20_000).write(to: state)
        let member = try await WrittenStore.open(store.path)
        #expect(try await store.check(member) == 0)
        #expect(try await member.currentRevision() == store.revision)
        await member.shutdown()
    }

    @Test func isRestoredFromTheStateFile() async throws {
        let store = try await WrittenStore()
        _ = try Self.damageLog(of: store.path)
        let target = try TemporaryDirectory()
        var restore = StoreRestore(path: store.path + "/state/state.mdb", dataDirectory: target.path + "/restored")
        let error = #expect(throws: SnapshotError.self) { _ = try restore.run() }
        #expect(error?.message == "snapshot missing hash but --skip-hash-check=false")
        restore.skipsHashCheck = true
        let summary = try restore.run()
        #expect(summary.revision == store.revision)
        #expect(summary.leases == 1)
        let member = try await WrittenStore.open(target.path + "/restored")
        #expect(try await store.check(member) == 0)
        _ = try await member.put([1], [1])
        await member.shutdown()
    }

    @Test func aStateInUseIsNotRestored() async throws {
        let store = try await WrittenStore(9)
        let member = try await WrittenStore.open(store.path)
        let target = try TemporaryDirectory()
        var restore = StoreRestore(path: store.path + "/state/state.mdb", dataDirectory: target.path + "/restored")
        restore.skipsHashCheck = true
        let error = #expect(throws: SnapshotError.self) { _ = try restore.run() }
        #expect(error?.message.contains("etcdctl snapshot save") == true)
        await member.shutdown()
    }
}
