internal import RPC
internal import Transport

/// A server of etcd's API to be measured: connections to it, and its processes if they are known.
struct StoreTarget: Sendable {
    let clients: [GRPCClient]
    let meters: [ProcessMeter]
    private let endpointCount: Int
    private let transports: [HTTPClient]

    /// Connections per endpoint: few, because the load generator shares the CPUs with the server.
    private static let connectionsPerEndpoint = 2

    init(endpoints: [HTTPEndpoint], pids: [Int32], tls: TLSClientConfiguration? = nil) throws {
        precondition(!endpoints.isEmpty, "a benchmark has at least one endpoint")
        self.endpointCount = endpoints.count
        // The endpoints alternate, so that consecutive clients use different ones.
        let each = (0..<Self.connectionsPerEndpoint).flatMap { _ in endpoints }
        self.transports = try each.map { try HTTPClient(endpoint: $0, tls: tls, logger: BenchCluster.logger) }
        self.clients = self.transports.map { GRPCClient(http: $0, messageBytesMax: 1 << 30) }
        self.meters = pids.map { ProcessMeter(pid: $0) }
    }

    /// The setup that this target provides: clients are spread over the members if there are several.
    var setup: StoreSetup { self.endpointCount >= 3 ? .members : .single }

    /// A connection for a client, to the first endpoint or spread over all.
    func client(_ number: Int, spread: Bool = false) -> GRPCClient {
        let step = spread ? 1 : self.endpointCount
        return self.clients[(number * step) % self.clients.count]
    }

    /// The time that all processes have used so far.
    func processorTime() -> Duration {
        self.meters.reduce(.zero) { $0 + $1.processorTime() }
    }

    /// The memory of all processes.
    func memory() -> [Reading] {
        let each = self.meters.map { $0.resident() }
        return Reading.memory((each.reduce(0) { $0 + $1.totalBytes }, each.reduce(0) { $0 + $1.anonymousBytes }))
    }

    func shutdown() async {
        for transport in self.transports { await transport.shutdown() }
    }
}

extension StoreTarget {
    /// True if the server at an endpoint is ready to serve requests.
    func answers(at endpoint: Int) async -> Bool {
        let request = StoreRequests.get(StoreRequests.key("ready", 0), isSerializable: false)
        let client = self.client(endpoint, spread: true)
        return (try? await client.call(Etcd.KVService.range, request, timeout: .seconds(1))) != nil
    }
}
