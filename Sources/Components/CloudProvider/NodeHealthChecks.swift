internal import Core
internal import Logging
internal import Transport

/// The health checks of load balancers with `externalTrafficPolicy: Local`, whose nodes drop traffic unless they have
/// an endpoint.
struct NodeHealthChecks: Sendable {
    private typealias Result = (name: String, node: String, isHealthy: Bool)

    private static let interval = Duration.seconds(2)
    private static let timeout = Duration.seconds(2)
    private static let concurrencyMax = 64

    let table: BalancerTable
    let clock: any WallClock
    let logger: Logger

    /// Checks until cancelled.
    func run() async throws {
        while true {
            var unhealthy: [String: Set<String>] = [:]
            for result in await self.checkAll() where !result.isHealthy {
                unhealthy[result.name, default: []].insert(result.node)
            }
            self.table.set(unhealthy: unhealthy)
            try await self.clock.tick(every: Self.interval)
        }
    }

    private func checkAll() async -> [Result] {
        let checks = self.table.plans.flatMap { name, plan in
            plan.healthPort.map { port in plan.nodes.map { (name: name, node: $0, port: port) } } ?? []
        }
        return await withTaskGroup(of: Result.self) { group in
            var results: [Result] = []
            for (place, check) in checks.enumerated() {
                if place >= Self.concurrencyMax, let result = await group.next() { results.append(result) }
                group.addTask { (check.name, check.node, await self.passes(.tcp(host: check.node, port: check.port))) }
            }
            for await result in group { results.append(result) }
            return results
        }
    }

    private func passes(_ endpoint: HTTPEndpoint) async -> Bool {
        var options = HTTPClientOptions()
        options.version = .http1
        options.connectTimeout = Self.timeout
        guard let client = try? HTTPClient(endpoint: endpoint, options: options, logger: self.logger) else {
            return false
        }
        let response = try? await client.execute(
            HTTPRequestHead(method: "GET", path: "/healthz"),
            timeout: Self.timeout
        )
        await client.shutdown()
        return response?.status == 200
    }
}
