internal import RPC

/// Fills a server with keys, measures its memory, kills it, restarts it, and measures the time until it serves.
struct RestartBench {
    let cluster: StoreCluster
    let keys: Int
    let valueBytes: Int

    private static let workers = 16
    /// The size of a transaction, which must stay below etcd's request limit.
    private static let transactionBytes = 512 << 10
    private static let transactionKeys = 128
    private static let area = "restart"

    func run() async throws -> [Reading] {
        try await self.fill()
        let memory = self.cluster.target.memory()
        let process = self.cluster.processes[0]
        _ = process.kill()
        process.waitForEnd()
        let start = ContinuousClock.now
        try process.start()
        let duration = try await self.cluster.waitUntilReady(0) - start
        try await self.checkKeys()
        return [.time("serving again", duration)] + memory
    }

    /// Throws unless the server has all keys of `fill`.
    func checkKeys() async throws {
        let found = try await self.cluster.target.client(0).call(Etcd.KVService.range, StoreRequests.count(Self.area))
        guard found.count == self.keys else {
            throw BenchError(message: "of \(self.keys) keys \(found.count) are there")
        }
    }

    func fill() async throws {
        let value = StoreRequests.value(self.valueBytes)
        let step = min(Self.transactionKeys, max(1, Self.transactionBytes / (self.valueBytes + 64)))
        let count = self.keys
        try await withThrowingTaskGroup(of: Void.self) { group in
            for worker in 0..<Self.workers {
                let client = self.cluster.target.client(worker)
                group.addTask {
                    for first in stride(from: worker * step, to: count, by: Self.workers * step) {
                        let numbers = first..<min(first + step, count)
                        let keys = numbers.map { StoreRequests.key(Self.area, $0) }
                        _ = try await client.call(Etcd.KVService.txn, StoreRequests.puts(keys, value))
                    }
                }
            }
            try await group.waitForAll()
        }
    }
}
