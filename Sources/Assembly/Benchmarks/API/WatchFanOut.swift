internal import NIOCore
internal import Synchronization
internal import Transport

/// Measures how fast changes reach all of many watchers.
struct WatchFanOut: Sendable {
    private static let pods = APIWorkload.pod.collection(in: "bench-writes")

    let load: APILoad

    /// The times of changes and of their delivery; watchers record only a sample, to stay cheap.
    private final class Times: Sendable {
        let began = Mutex<[ContinuousClock.Instant]>([])
        let delays = Mutex<[Duration]>([])
    }

    func run(_ row: APIRow) async throws -> [Reading] {
        let target = self.load.target
        let isOwn = row.kind == .watchOwnNode
        let times = Times()
        let events = row.size
        // Each watcher of its own node sees one pod, where there is one.
        let watchers = row.clients
        var bodies = try await self.open(row)
        let meter = APIMeter(target)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (number, body) in bodies.enumerated() {
                let expected = isOwn ? (number < events ? 1 : 0) : events
                guard expected > 0 else { continue }
                group.addTask {
                    let sampled = isOwn || number.isMultiple(of: 21) ? times : nil
                    try await Self.read(body, expected: expected, place: isOwn ? number : nil, times: sampled)
                }
            }
            for number in 0..<events {
                times.began.withLock { $0.append(.now) }
                if isOwn {
                    let pod = APIObjects.pod(self.load.name(row, number), node: "node-\(number)", bytes: 1_024)
                    try await target.send("POST", path: Self.pods, body: pod, client: number)
                } else {
                    let name = self.load.name(row, number)
                    try await target.send(
                        "POST",
                        path: APIObjects.configMaps,
                        body: APIObjects.configMap(name),
                        client: number
                    )
                }
            }
            try await group.waitForAll()
        }
        let result = meter.readings(operations: isOwn ? events : events * watchers, times.delays.withLock { $0 })
        try await Self.close(&bodies)
        return result
    }

    func measureOpening(_ row: APIRow) async throws -> [Reading] {
        // The first round also makes the connections.
        var bodies = try await self.open(row)
        try await Self.close(&bodies)
        let meter = APIMeter(self.load.target)
        bodies = try await self.open(row)
        let result = meter.readings(operations: row.clients, [])
        try await Self.close(&bodies)
        return result
    }

    /// Ends watches, and gives the server time to notice that before the next measurement.
    private static func close(_ bodies: inout [HTTPBody]) async throws {
        let count = bodies.count
        bodies = []
        try await Task.sleep(for: .microseconds(200) * count)
    }

    private func open(_ row: APIRow) async throws -> [HTTPBody] {
        let target = self.load.target
        let isOwn = row.kind != .watchAll
        let path = isOwn ? Self.pods : APIObjects.configMaps
        // The watches start at the current resource version, so that they skip the existing objects.
        let revision = try await target.resourceVersion(path)
        let opened = Mutex<[Int: HTTPBody]>([:])
        try await APILoad.spread(over: 50, count: row.clients) { number, client in
            let selector = isOwn ? "&fieldSelector=spec.nodeName%3Dnode-\(number)" : ""
            let query = "?watch=true&timeoutSeconds=3600&resourceVersion=\(revision)"
            let body = try await target.watch(path + query + selector, client: client)
            opened.withLock { $0[number] = body }
        }
        return opened.withLock { bodies in (0..<row.clients).compactMap { bodies[$0] } }
    }

    private static func read(_ body: HTTPBody, expected: Int, place: Int?, times: Times?) async throws {
        var counter = WatchFrameCounter()
        var noted = 0
        while counter.count < expected {
            guard let chunk = try await body.next() else {
                throw BenchError(message: "a watch ended after \(counter.count) of \(expected) events")
            }
            counter.add(chunk)
            guard let times, counter.count > noted else { continue }
            noted = counter.count
            let now = ContinuousClock.now
            let began = times.began.withLock { $0[min(place ?? (noted - 1), $0.count - 1)] }
            times.delays.withLock { $0.append(now - began) }
        }
    }
}

extension WatchFanOut {
    /// Counts the frames of a protobuf watch, each with a four-byte length prefix, in chunks that may split them.
    struct WatchFrameCounter {
        private(set) var count = 0
        private var header = 0
        private var headerBytes = 0
        private var remaining = 0

        mutating func add(_ chunk: ByteBuffer) {
            chunk.withUnsafeReadableBytes { bytes in
                var place = 0
                while place < bytes.count {
                    if self.remaining > 0 {
                        let taken = min(self.remaining, bytes.count - place)
                        self.remaining -= taken
                        place += taken
                        if self.remaining == 0 { self.count += 1 }
                    } else {
                        self.header = self.header << 8 | Int(bytes[place])
                        self.headerBytes += 1
                        place += 1
                        guard self.headerBytes == 4 else { continue }
                        self.remaining = self.header
                        self.header = 0
                        self.headerBytes = 0
                    }
                }
            }
        }
    }
}
