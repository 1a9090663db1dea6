internal import Core
internal import RPC

/// Puts the load of one row on a server: every client sends its next request when it has the answer to the last.
struct StoreLoad: Sendable {
    /// The operation that a client repeats; the argument counts up.
    typealias Step = @Sendable (Int) async throws -> Void

    /// The number of keys that are stored for the read rows.
    static let listedKeys = 10_000
    static let listedBytes = 4_096
    /// The size of values that are read one by one.
    static let readBytes = 256
    /// The number of distinct keys written.
    private static let writtenKeys = 1_000
    private static let pageKeys: Int64 = 500

    var target: StoreTarget
    var duration: Duration
    /// The operation count that ends a row early; nil for no limit.
    var operationsMax: Int?

    /// Stores the keys that the read rows need.
    func prepare() async throws {
        try await self.fill("list", StoreRequests.value(Self.listedBytes))
        try await self.fill("get", StoreRequests.value(Self.readBytes))
    }

    private func fill(_ area: String, _ value: [UInt8]) async throws {
        let workers = 50
        try await withThrowingTaskGroup(of: Void.self) { group in
            for worker in 0..<workers {
                group.addTask {
                    for number in stride(from: worker, to: Self.listedKeys, by: workers) {
                        let request = StoreRequests.put(StoreRequests.key(area, number), value)
                        _ = try await self.target.client(worker).call(Etcd.KVService.put, request)
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    func run(_ row: StoreRow) async throws -> [Reading] {
        switch row.kind {
        case .watch: return try await WatchLoad(load: self).run(row)
        case .keepAlive:
            let streams = try await self.keepAliveStreams(row.clients)
            return try await self.measure(row) { client in { _ in try await streams[client]() } }
        case .guardedPut: return try await self.measure(row) { try await self.guardedPut(row, $0) }
        case .put: return try await self.repeatCall(row, path: Etcd.KVService.put.path, requests: self.puts(row))
        case .get:
            return try await self.repeatCall(
                row,
                path: Etcd.KVService.range.path,
                requests: self.gets(isSerializable: false)
            )
        case .serializableGet:
            return try await self.repeatCall(
                row,
                path: Etcd.KVService.range.path,
                requests: self.gets(isSerializable: true)
            )
        case .range:
            return try await self.repeatCall(
                row,
                path: Etcd.KVService.range.path,
                requests: [StoreRequests.list("list", limit: 0).protobuf()]
            )
        case .page:
            return try await self.repeatCall(
                row,
                path: Etcd.KVService.range.path,
                requests: [StoreRequests.list("list", limit: Self.pageKeys).protobuf()]
            )
        case .mixed: return try await self.mixed(row)
        }
    }

    // MARK: Rows

    private func puts(_ row: StoreRow) -> [[UInt8]] {
        let value = StoreRequests.value(row.valueBytes)
        return (0..<Self.writtenKeys).map {
            StoreRequests.put(StoreRequests.key("put-\(row.valueBytes)", $0), value).protobuf()
        }
    }

    private func gets(isSerializable: Bool) -> [[UInt8]] {
        stride(from: 0, to: Self.listedKeys, by: 10).map {
            StoreRequests.get(StoreRequests.key("get", $0), isSerializable: isSerializable).protobuf()
        }
    }

    private func repeatCall(_ row: StoreRow, path: String, requests: [[UInt8]]) async throws -> [Reading] {
        try await self.measure(row) { number in
            let client = self.target.client(number, spread: row.setup == .members)
            return { step in
                // Clients are spread over the requests, so that neighbours touch different keys.
                let request = requests[(number &* 7919 &+ step) % requests.count]
                _ = try await client.call(path: path, encoded: request)
            }
        }
    }

    private func mixed(_ row: StoreRow) async throws -> [Reading] {
        let puts = self.puts(row)
        let gets = self.gets(isSerializable: false)
        let put = Etcd.KVService.put.path
        let range = Etcd.KVService.range.path
        return try await self.measure(row) { number in
            let client = self.target.client(number)
            return { step in
                let place = (number &* 7919 &+ step) % Self.writtenKeys
                if step % 4 == 0 {
                    _ = try await client.call(path: put, encoded: puts[place])
                } else {
                    _ = try await client.call(path: range, encoded: gets[place])
                }
            }
        }
    }

    private func guardedPut(_ row: StoreRow, _ number: Int) async throws -> Step {
        let client = self.target.client(number)
        let key = StoreRequests.key("txn", number)
        let value = StoreRequests.value(row.valueBytes)
        let first = try await client.call(Etcd.KVService.put, StoreRequests.put(key, value))
        let revision = Reached(first.header.revision)
        return { _ in
            let request = StoreRequests.guardedPut(key, value, revision: revision.value)
            let answer = try await client.call(Etcd.KVService.txn, request)
            guard answer.succeeded else { throw BenchError(message: "a compare-and-swap met a conflicting write") }
            revision.value = answer.header.revision
        }
    }

    private func keepAliveStreams(_ count: Int) async throws -> [@Sendable () async throws -> Void] {
        var streams: [@Sendable () async throws -> Void] = []
        for number in 0..<count {
            let client = self.target.client(number)
            let grant = Etcd.LeaseGrantRequest { $0.ttl = 600 }
            let lease = try await client.call(Etcd.LeaseService.leaseGrant, grant)
            let request = Etcd.LeaseKeepAliveRequest { $0.id = lease.id }.protobuf()
            let (writer, reader) = try await client.stream(path: Etcd.LeaseService.leaseKeepAlive.path)
            streams.append {
                try await writer.write(request)
                guard try await reader.next() != nil else { throw BenchError(message: "a keep-alive stream ended") }
            }
        }
        return streams
    }

    // MARK: Measurement

    /// Runs the clients' steps until time or operations are used up.
    func measure(_ row: StoreRow, _ makeStep: @Sendable (Int) async throws -> Step) async throws -> [Reading] {
        var steps: [Step] = []
        for client in 0..<row.clients { steps.append(try await makeStep(client)) }
        let clock = ContinuousClock()
        let share = max(min(self.operationsMax ?? .max, row.operationsMax) / row.clients, 1)
        let usedBefore = self.target.processorTime()
        let start = clock.now
        let end = start + self.duration
        let values = try await Samples.durations(of: steps) { done, now in now < end && done < share }
        return self.readings(values, since: start, usedBefore: usedBefore)
    }

    /// Returns the readings of the operations that have taken these times, with the server's CPU time for each.
    func readings(_ latencies: [Duration], since start: ContinuousClock.Instant, usedBefore: Duration) -> [Reading] {
        let rate = Double(latencies.count) / (.now - start).seconds
        let samples = Samples(latencies)
        var readings = [Reading(measure: Reading.rate, value: rate)] + Reading.percentiles(samples)
        readings.append(.time("p99.9", samples.percentile(0.999)))
        guard !self.target.meters.isEmpty else { return readings }
        readings.append(.time("CPU", (self.target.processorTime() - usedBefore) / max(latencies.count, 1)))
        return readings + self.target.memory()
    }
}
