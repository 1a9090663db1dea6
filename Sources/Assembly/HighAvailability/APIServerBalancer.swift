internal import Core
package import KubernetesAPI
package import Logging
package import NodeConfiguration
internal import NodeState
internal import StateFiles
internal import Synchronization
internal import Transport

/// A worker's own load balancer for the API servers, at 127.0.0.1.
///
/// Connections go to the first server that accepts them. A server that fails its health check while another passes is
/// moved to the end of the list. Its connections are closed, because a stopped or unreachable machine does not close
/// them itself. State: `Mutex`.
package final class APIServerBalancer: Sendable {
    private typealias Server = TCPRelay.Target

    private static let checkInterval = Duration.seconds(1)
    private static let checkTimeout = Duration.seconds(1)

    private let options: ClusterOptions
    private let clock: any WallClock
    private let logger: Logger
    private let servers: Mutex<[Server]>
    private let relay = Mutex<TCPRelay?>(nil)

    private var saved: NodeStateFile<[String]> { ClusterLayout(self.options).apiServers }

    package init(_ options: ClusterOptions, clock: any WallClock, logger: Logger) {
        self.options = options
        self.clock = clock
        self.logger = logger
        self.servers = Mutex([])
        self.use(self.saved.readOrEmpty().compactMap(ControlPlaneEndpoint.init(argument:)))
    }

    /// Takes the servers from the EndpointSlice of the Service `kubernetes`.
    package func learn(_ slice: DiscoveryV1.EndpointSlice) throws {
        guard let port = slice.ports.first?.port, !slice.endpoints.isEmpty else { return }
        let known = slice.endpoints.flatMap(\.addresses).map { ControlPlaneEndpoint(host: $0, port: Int(port)) }
        self.use(known)
        try self.saved.write(known.map(\.description).sorted())
    }

    /// Replaces the list of servers, and keeps the order of those that remain. The endpoint at which the node joined
    /// always stays in the list.
    private func use(_ known: [ControlPlaneEndpoint]) {
        let all = known.shuffled() + [self.options.endpoint].compactMap(\.self)
        let wanted = all.map { Server(host: $0.host, port: $0.port) }
        self.servers.withLock { servers in
            servers.removeAll { !wanted.contains($0) }
            for server in wanted where !servers.contains(server) { servers.append(server) }
        }
    }

    /// Closes all connections: after a change of the node's address they would only time out.
    package func disconnectAll() {
        guard let relay = self.relay.withLock({ $0 }) else { return }
        for server in relay.connected { relay.disconnect(from: server) }
    }

    /// Relays and checks until cancelled.
    package func run(didBind: @escaping @Sendable () -> Void) async throws {
        let relay = TCPRelay(logger: self.logger) { _ in self.servers.withLock { $0 } }
        self.relay.withLock { $0 = relay }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("relay") {
                try await relay.run(host: "127.0.0.1", port: self.options.apiServer.port) { _ in didBind() }
            }
            group.addPart("health checks") { try await self.check(relay) }
            try await group.next()
        }
    }

    private func check(_ relay: TCPRelay) async throws {
        var clients: [Server: HTTPClient] = [:]
        while true {
            try await self.clock.tick(every: Self.checkInterval)
            let servers = self.servers.withLock { $0 }
            let used = relay.connected.union(servers.prefix(1))
            let all = used.union(servers)
            guard all.count > 1 else { continue }
            clients = clients.filter { all.contains($0.key) }
            for server in all where clients[server] == nil {
                // Health checks need no TLS verification: they only pick the route, and clients verify the server.
                let endpoint = HTTPEndpoint.tcp(host: server.host, port: server.port)
                let tls = Self.unverified
                clients[server] = try HTTPClient(endpoint: endpoint, tls: tls, logger: self.logger)
            }
            for server in used where await Self.firstHealthy(clients.filter { $0.key == server }) == nil {
                // During a leader election no server answers, and then all do, so the failed server gets a second try.
                guard let other = await Self.firstHealthy(clients.filter { $0.key != server }),
                    await Self.firstHealthy(clients.filter { $0.key == server }, timeout: Self.checkTimeout / 2) == nil
                else { continue }
                self.logger.warning(
                    "API server failed over",
                    metadata: ["from": "\(server.host)", "to": "\(other.host)"]
                )
                self.servers.withLock { $0 = [other] + $0.filter { $0 != other && $0 != server } + [server] }
                relay.disconnect(from: server)
                // Its connection may be dead without having closed.
                clients[server] = nil
            }
        }
    }

    private static let unverified = TLSClientConfiguration(trust: .anyone)

    /// Returns the first server whose `/livez` passes, which requires the store to have a quorum.
    private static func firstHealthy(
        _ clients: [Server: HTTPClient],
        timeout: Duration = APIServerBalancer.checkTimeout
    ) async -> Server? {
        await withTaskGroup(of: Server?.self) { group in
            for (server, client) in clients {
                group.addTask {
                    let head = HTTPRequestHead(method: "GET", path: "/livez")
                    let response = try? await client.execute(head, timeout: timeout)
                    _ = try? await response?.body.collect(upTo: 1 << 16)
                    // Without anonymous access, a refusal is the only sign of life.
                    return [200, 401].contains(response?.status) ? server : nil
                }
            }
            defer { group.cancelAll() }
            for await case let server? in group { return server }
            return nil
        }
    }
}
