import Foundation
import Storage
import Store
import Testing

/// A data directory that has lost a part never opens as a new store, or as an older one.
@Suite struct IncompleteStoreTests {
    private static func remove(_ names: [String], from store: WrittenStore) throws {
        for name in names { try FileManager.default.removeItem(atPath: "\(store.path)/\(name)") }
    }

    /// Opens a directory as a control plane does, which names only itself as a member. Returns the rejection, if any.
    private static func rejection(of path: String) async throws -> StoreError? {
        let urls = ["http://127.0.0.1:1"]
        var configuration = StoreMemberConfiguration(dataDirectory: path)
        configuration.segmentBytes = 16 << 10
        configuration.cluster = StoreClusterConfiguration(
            name: "a",
            peerURLs: urls,
            clientURLs: [],
            initialMembers: [.init(name: "a", peerURLs: urls)]
        )
        do {
            try await StoreMember.open(configuration, logger: silentLogger).shutdown()
            return nil
        } catch let error as StoreError {
            return error
        }
    }

    /// A refused start must not leave anything behind that lets the next one through.
    private static func expectRejections(of store: WrittenStore) async throws {
        for _ in 0..<2 {
            let error = try #require(try await Self.rejection(of: store.path))
            #expect(error.isOfDamagedStore, "\(error)")
            #expect(error.message.contains(store.path), "\(error)")
            #expect(!error.description.contains("etcdctl") && !error.description.contains(" --"), "\(error)")
        }
    }

    @Test func aMemberThatIsOnlyReadEndsWhenItsStateIsGone() async throws {
        let store = try await WrittenStore(9)
        let member = try await WrittenStore.open(store.path)
        _ = try await member.currentRevision()
        #expect(truncate(store.path + "/state/state.mdb", 0) == 0)
        await #expect(throws: StoreError.self) { try await member.get(Array("/k/1".utf8), revision: 0) }
        let end = await #expect(throws: StoreError.self) { try await member.waitForEnd() }
        #expect(end?.isOfDamagedStore == true)
        await member.shutdown()
    }

    /// The larger value begins a new segment of the log.
    @Test(arguments: ["log", "state"], [1, 20_000])
    func aRunningMemberAcknowledgesNoWriteWithout(name: String, valueBytes: Int) async throws {
        let store = try await WrittenStore(9)
        let member = try await WrittenStore.open(store.path)
        try Self.remove(store.files().filter { $0.hasPrefix(name + "/") }, from: store)
        let value = [UInt8](repeating: 1, count: valueBytes)
        try await #require(throws: StoreError.self) { try await member.put([1], value) }
        let end = await #expect(throws: StoreError.self) { try await member.waitForEnd() }
        #expect(end?.message.hasSuffix(" was deleted while the store was running") == true)
        await member.shutdown()
    }

    /// A store whose state is as a power cut leaves it: at the checkpoint of its first start, far behind the log.
    private static func storeWithStateBehind() async throws -> WrittenStore {
        let store = try await WrittenStore(20)
        try Self.remove(["state"], from: store)
        _ = try StateFile(disk: PosixDisk(path: store.path + "/state"))
        return store
    }

    @Test(arguments: [
        ["log", "state"], ["log"], ["state"], ["identity"], ["identity", "log"], ["identity", "state"],
        ["state/state.mdb"], ["state/checkpoint", "state/checkpoint.copy"],
        ["identity", "log", "state/checkpoint", "state/checkpoint.copy"],
    ])
    func isRefusedWithout(names: [String]) async throws {
        let store = try await WrittenStore(9)
        try Self.remove(names, from: store)
        try await Self.expectRejections(of: store)
    }

    enum Loss: CaseIterable {
        case log, identity, lastSegment, contentOfLastSegment, framesOfLastSegment
    }

    /// The state does not show these losses, since it has applied nothing of what is gone.
    @Test(arguments: Loss.allCases) func isRefusedAfterAPowerCutWithout(loss: Loss) async throws {
        let store = try await Self.storeWithStateBehind()
        let last = try #require(try store.files().last { $0.hasSuffix(".wal") })
        let url = URL(fileURLWithPath: "\(store.path)/\(last)")
        switch loss {
        case .log: try Self.remove(["log"], from: store)
        case .identity: try Self.remove(["identity"], from: store)
        case .lastSegment: try Self.remove([last], from: store)
        case .contentOfLastSegment: try Data().write(to: url)
        // The header's frame has 80 bytes.
        case .framesOfLastSegment: try Data(contentsOf: url).prefix(80).write(to: url)
        }
        try await Self.expectRejections(of: store)
    }

    @Test func aStateThatIsOnlyBehindCatchesUp() async throws {
        let store = try await Self.storeWithStateBehind()
        let member = try await WrittenStore.open(store.path)
        #expect(try await store.check(member) == 0)
        await member.shutdown()
    }

    @Test(arguments: [["log"], ["state/checkpoint", "state/checkpoint.copy"]], [false, true])
    func aForcedStartSavesWhatTheRejectionPromises(names: [String], asEtcd: Bool) async throws {
        let store = try await WrittenStore(9)
        try Self.remove(names, from: store)
        #expect(try await Self.rejection(of: store.path)?.intactRevision == store.revision)
        let member = try await WrittenStore.open(store.path, forcesNewCluster: true, asEtcd: asEtcd)
        #expect(try await store.check(member) == 0)
        await member.shutdown()
    }

    @Test func aForcedStartMakesNoEmptyStore() async throws {
        let store = try await WrittenStore(9)
        try Self.remove(["log", "state"], from: store)
        #expect(try await Self.rejection(of: store.path)?.intactRevision == nil)
        let error = await #expect(throws: StoreError.self) {
            _ = try await WrittenStore.open(store.path, forcesNewCluster: true)
        }
        #expect(error?.isOfDamagedStore == true)
    }

    @Test func aLockOrAWrongPathIsNoDamage() async throws {
        let store = try await WrittenStore(9)
        let member = try await WrittenStore.open(store.path)
        for path in [store.path, store.path + "/identity"] {
            let error = await #expect(throws: StoreError.self) { _ = try await WrittenStore.open(path) }
            #expect(error?.isOfDamagedStore == false)
        }
        await member.shutdown()
    }
}
