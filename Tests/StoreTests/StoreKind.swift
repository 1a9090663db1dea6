import Foundation
import Logging
import Store
import TestSupport
import Testing
import Transport

/// The implementations of `KeyValueStore`.
enum StoreKind: String, CaseIterable, Sendable, CustomTestStringConvertible {
    /// A member in this process.
    case embedded
    /// The client, on our server.
    case served
    /// The client with a cache, on our server.
    case cached
    /// The client, on Debian 12's etcd.
    case etcd34
    /// The client with a cache, on Debian 12's etcd.
    case cachedEtcd34

    /// Those that can be tried here. Without etcd the last ones are left out, which their own test reports as skipped.
    static var available: [StoreKind] {
        Self.hasEtcd ? Self.allCases : [.embedded, .served, .cached]
    }

    static var hasEtcd: Bool { FileManager.default.isExecutableFile(atPath: TestTools.etcd) }

    var testDescription: String { self.rawValue }

    func withStore(_ body: (any KeyValueStore) async throws -> Void) async throws {
        switch self {
        case .embedded:
            let directory = try TemporaryDirectory()
            let member = try await StoreMember.open(dataDirectory: directory.path, logger: silentLogger)
            try await ensuring({ try await body(member) }, then: { await member.shutdown() })
            withExtendedLifetime(directory) {}
        case .served, .cached:
            try await withServedStore { port, _ in try await self.withClient(port, body) }
        case .etcd34, .cachedEtcd34:
            let etcd = try await EtcdProcess.start()
            try await ensuring({ try await self.withClient(etcd.port, body) }, then: { await etcd.stop() })
        }
    }

    private var isCached: Bool { self == .cached || self == .cachedEtcd34 }

    private func withClient(_ port: Int, _ body: (any KeyValueStore) async throws -> Void) async throws {
        let store = try EtcdStore(endpoints: [.tcp(host: "127.0.0.1", port: port)], logger: silentLogger)
        let cache = CachedStore(store, start: [0], end: [0], logger: silentLogger)
        try await ensuring(
            {
                if self.isCached { try await cache.run { try await body(cache) } } else { try await body(store) }
            },
            then: { await store.shutdown() }
        )
    }
}

let silentLogger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

/// Runs `body`, and `end` whether it throws or not.
func ensuring(_ body: () async throws -> Void, then end: () async -> Void) async throws {
    do {
        try await body()
    } catch {
        await end()
        throw error
    }
    await end()
}
