internal import Identity
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Transport

/// Measures a server's read throughput for one path and encoding, with enough tasks for a few connections.
struct ReadRates {
    struct Result {
        var requestsPerSecond: Double
        var latency: Samples
        var bytesEach: Int
    }

    var client: HTTPClient
    var tasks: Int
    var duration: Duration

    /// - Throws: when any answer is not 200.
    func measure(_ path: String, accept: String) async throws -> Result {
        let bytes = try await Self.read(self.client, path: path, accept: accept)
        let step: @Sendable (Int) async throws -> Void = { [client] _ in
            _ = try await Self.read(client, path: path, accept: accept)
        }
        let end = ContinuousClock.now + self.duration
        let values = try await Samples.durations(of: Array(repeating: step, count: self.tasks)) { _, now in now < end }
        let rate = Double(values.count) / self.duration.seconds
        return Result(requestsPerSecond: rate, latency: Samples(values), bytesEach: bytes)
    }

    private static func read(_ client: HTTPClient, path: String, accept: String) async throws -> Int {
        let head = HTTPRequestHead(method: "GET", path: path, headers: ["accept": accept])
        let response = try await client.execute(head, body: nil, timeout: .seconds(30))
        var bytes = 0
        while let chunk = try await response.body.next() { bytes += chunk.readableBytes }
        guard response.status == 200 else { throw BenchError(message: "GET \(path) answered \(response.status)") }
        return bytes
    }
}
