import Core
import Foundation
import Logging
import Store
import Testing

@testable import APIServer

/// Writes to a built-in store with a small quota, which no compactor helps.
struct FullStoreTests {
    private static let large = [UInt8](repeating: 1, count: 200_000)

    private static func withStore(_ body: (RecordedStore) async throws -> Void) async throws {
        let directory = FileManager.default.temporaryDirectory.appendingPathComponent("store-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: directory) }
        var configuration = StoreMemberConfiguration(dataDirectory: directory.path)
        configuration.quotaBytes = 3 << 20
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let member = try await StoreMember.open(configuration, logger: logger)
        let clock = SystemWallClock()
        let history = StoreHistory(store: member, retention: .init(), serverID: "a", clock: clock, logger: logger)
        await #expect(throws: Never.self) { try await body(RecordedStore(history: history)) }
        await member.shutdown()
    }

    @Test func oldVersionsAloneRefuseNoWriteAndNoLease() async throws {
        try await Self.withStore { store in
            let before = try await store.currentRevision()
            try await withThrowingDiscardingTaskGroup { group in
                for key: UInt8 in 1...4 {
                    group.addTask {
                        for _ in 0..<20 {
                            let lease = try await store.grantLease(id: 0, timeToLive: 600).id
                            _ = try await store.put([key], Self.large, expectedModRevision: nil, lease: lease)
                        }
                    }
                }
            }
            #expect(try await store.currentRevision() == before + 80, "each write is stored once")
        }
    }

    @Test func presentValuesRefuseWritesUntilTheyAreDeleted() async throws {
        try await Self.withStore { store in
            let error = await #expect(throws: StoreError.self) {
                for key: UInt8 in 1...30 { _ = try await store.put([key], Self.large) }
            }
            #expect(error?.code == .noSpace)
            #expect(try await store.base.makeRoom() == false, "a refused write has nothing to wait for")
            for key: UInt8 in 1...5 { _ = try await store.delete([key], expectedModRevision: nil) }
            _ = try await store.put([1], Self.large)
        }
    }
}
