internal import Core
internal import KubernetesAPI
internal import Logging
internal import NodeTunnel
internal import Synchronization
internal import Transport

/// Connections to the kubelets of all nodes, kept for the next request. A node that this server cannot reach is reached
/// through its tunnel.
final class KubeletConnections: Sendable {
    private static let defaultPort: Int32 = 10_250
    /// The maximum number of concurrent streams to one kubelet, each on its own connection.
    private static let streamsMax = 10_000
    /// The order in which a node's addresses are tried.
    private static let addressTypes: [CoreV1.NodeAddressType] = [
        .internalIP, .hostname, .externalIP, .internalDNS, .externalDNS,
    ]

    /// The time that a kubelet gets to answer directly, and the times for which the result counts.
    private static let probeTimeout = Duration.seconds(1)
    private static let probeLifetimes = (direct: Duration.seconds(30), hidden: Duration.seconds(300))

    private let tls: TLSClientConfiguration?
    private let tunnels: TunnelServer
    private let clock: any WallClock
    private let logger: Logger
    private let clients = Mutex<[Key: (endpoint: HTTPEndpoint, client: HTTPClient)]>([:])
    private let probes = Mutex<[String: (isHidden: Bool, time: Instant)]>([:])

    private struct Key: Hashable {
        var node: String
        /// The name or address that its certificate must bear.
        var name: String
        var upgrades: Bool
    }

    /// - Parameter tls: the server's client certificate, and the CA that must have issued the kubelets' certificates.
    init(tls: TLSClientConfiguration?, tunnels: TunnelServer, clock: any WallClock, logger: Logger) {
        self.tls = tls
        self.tunnels = tunnels
        self.clock = clock
        self.logger = logger
    }

    /// A client for the kubelet of a node.
    /// - Parameters:
    ///   - resolved: the IP address to connect to, if the node's own is a name that the caller has looked up.
    ///   - upgrades: whether connections are to become streams, which takes HTTP/1.1.
    func client(of node: CoreV1.Node, at resolved: String? = nil, upgrades: Bool = false) async throws -> HTTPClient {
        let key = Key(node: node.metadata.name, name: try Self.address(of: node), upgrades: upgrades)
        let port = Self.port(of: node)
        var endpoint = HTTPEndpoint.tcp(host: resolved ?? key.name, port: port)
        if let address = IPAddress(key.name), await self.isHidden(key, at: endpoint) {
            endpoint = try await self.tunnels.entrance(to: address, port: port, on: key.node) ?? endpoint
        }
        return try self.clients.withLock { clients in
            if let known = clients[key], known.endpoint == endpoint { return known.client }
            let client = try self.makeClient(key, at: endpoint)
            clients[key] = (endpoint, client)
            return client
        }
    }

    private func makeClient(_ key: Key, at endpoint: HTTPEndpoint) throws -> HTTPClient {
        var options = HTTPClientOptions()
        options.version = key.upgrades ? .http1 : .negotiated
        if key.upgrades { options.connectionsMax = Self.streamsMax }
        var tls = self.tls
        tls?.serverName = key.name
        return try HTTPClient(endpoint: endpoint, tls: tls, options: options, logger: self.logger)
    }

    /// True if a node has a tunnel, and is behind NAT or takes no connection from this server.
    private func isHidden(_ key: Key, at endpoint: HTTPEndpoint) async -> Bool {
        guard let isBehindNAT = self.tunnels.isBehindNAT(key.node) else { return false }
        guard !isBehindNAT else { return true }
        let now = self.clock.steady()
        if let (isHidden, time) = self.probes.withLock({ $0[key.node] }) {
            // A stream needs a new connection, which a firewall may refuse although it lets the old ones be.
            let direct = key.upgrades ? Self.probeTimeout : Self.probeLifetimes.direct
            if now - time < (isHidden ? Self.probeLifetimes.hidden : direct) { return isHidden }
        }
        guard let client = try? self.makeClient(key, at: endpoint) else { return false }
        let head = HTTPRequestHead(method: "GET", path: "/healthz")
        let answer = await client.shuttingDown { try? await client.execute(head, timeout: Self.probeTimeout) }
        guard !Task.isCancelled else { return false }
        self.probes.withLock { probes in
            probes = probes.filter { now - $0.value.time < Self.probeLifetimes.hidden }
            probes[key.node] = (answer == nil, now)
        }
        return answer == nil
    }

    /// The port at which the kubelet of a node listens.
    static func port(of node: CoreV1.Node) -> Int {
        let port = node.status.daemonEndpoints.kubeletEndpoint.port
        return Int(port == 0 ? Self.defaultPort : port)
    }

    /// The address by which a node is reached.
    static func address(of node: CoreV1.Node) throws -> String {
        let addresses = node.status.addresses
        let preferred = Self.addressTypes.lazy.compactMap { type in addresses.first { $0.type == type } }.first
        guard let address = preferred else {
            throw StatusError.internalError("no preferred addresses found for node \"\(node.metadata.name)\"")
        }
        return address.address
    }

    /// Closes all connections.
    func shutdown() async {
        let clients = self.clients.withLock { clients in
            defer { clients = [:] }
            return clients.values.map(\.client)
        }
        for client in clients { await client.shutdown() }
    }
}
