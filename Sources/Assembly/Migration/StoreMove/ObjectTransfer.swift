internal import APIServer
internal import Core
internal import Crypto
internal import Reporting
internal import Store

/// The copy of a cluster's objects from a store that nobody writes to into another one.
struct ObjectTransfer {
    private static let writersMax = 32
    /// Only events and the API servers' leases expire. The former get their whole hour again.
    private static let timeToLive: Int64 = 3600

    let source: any KeyValueStore
    let target: any KeyValueStore

    /// Replaces the objects of the target, and reads them back.
    /// - Returns: their number.
    func run() async throws -> Int {
        try await Self.forEach(in: self.target) { [target] in
            _ = try await target.delete($0.key, expectedModRevision: nil)
        }
        let lease = try await self.target.grantLease(id: 0, timeToLive: Self.timeToLive).id
        try await Self.forEach(in: self.source) { [target] value in
            guard !value.key.starts(with: ServerLeases.start) else { return }
            _ = try await target.put(
                value.key,
                value.value,
                expectedModRevision: nil,
                lease: value.lease == 0 ? 0 : lease
            )
        }
        let sent = try await Self.summary(of: self.source)
        guard try await Self.summary(of: self.target) == sent else {
            throw BootstrapError(.file, "the copy differs from the original: does another program write to that etcd?")
        }
        return sent.count
    }

    private static func forEach(
        in store: any KeyValueStore,
        _ body: @escaping @Sendable (StoredValue) async throws -> Void
    )
        async throws
    {
        var start = APIServer.keys.start
        while true {
            let page = try await store.list(start: start, end: APIServer.keys.end, limit: Self.writersMax, revision: 0)
            try await withThrowingDiscardingTaskGroup { group in
                for value in page.values { group.addTask { try await body(value) } }
            }
            guard page.more, let last = page.values.last else { return }
            start = last.key + [0]
        }
    }

    /// Counts and hashes the objects that do not expire.
    private static func summary(of store: any KeyValueStore) async throws -> (count: Int, digest: SHA256.Digest) {
        var hash = SHA256()
        var count = 0
        _ = try await store.visit(start: APIServer.keys.start, end: APIServer.keys.end) { value in
            guard value.lease == 0 else { return }
            hash.update(data: value.key + [0] + value.value)
            count += 1
        }
        return (count, hash.finalize())
    }
}
