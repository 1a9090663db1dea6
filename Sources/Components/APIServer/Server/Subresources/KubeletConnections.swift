internal import KubernetesAPI
internal import Logging
internal import Synchronization
internal import Transport

/// Connections to the kubelets of all nodes, kept for the next request.
final class KubeletConnections: Sendable {
    private static let defaultPort: Int32 = 10_250
    /// The maximum number of concurrent streams to one kubelet, each on its own connection.
    private static let streamsMax = 10_000
    /// The order in which a node's addresses are tried.
    private static let addressTypes: [CoreV1.NodeAddressType] = [
        .internalIP, .hostname, .externalIP, .internalDNS, .externalDNS,
    ]

    private let tls: TLSClientConfiguration?
    private let logger: Logger
    private let clients = Mutex<[Key: HTTPClient]>([:])

    private struct Key: Hashable {
        var endpoint: HTTPEndpoint
        var name: String
        var upgrades: Bool
    }

    /// - Parameter tls: the server's client certificate, and the CA that must have issued the kubelets' certificates.
    init(tls: TLSClientConfiguration?, logger: Logger) {
        self.tls = tls
        self.logger = logger
    }

    /// A client for the kubelet of a node.
    /// - Parameter upgrades: whether connections are to become streams, which takes HTTP/1.1.
    func client(of node: CoreV1.Node, upgrades: Bool = false) throws -> HTTPClient {
        let host = try Self.address(of: node)
        return try self.client(at: .tcp(host: host, port: Self.port(of: node)), name: host, upgrades: upgrades)
    }

    /// A client for the kubelet that listens at an endpoint.
    /// - Parameter name: the name or address that its certificate must bear.
    func client(at endpoint: HTTPEndpoint, name: String, upgrades: Bool) throws -> HTTPClient {
        let key = Key(endpoint: endpoint, name: name, upgrades: upgrades)
        return try self.clients.withLock { clients in
            if let client = clients[key] { return client }
            var options = HTTPClientOptions()
            options.version = upgrades ? .http1 : .negotiated
            if upgrades { options.connectionsMax = Self.streamsMax }
            var tls = self.tls
            tls?.serverName = name
            let client = try HTTPClient(
                endpoint: endpoint,
                tls: tls,
                options: options,
                logger: self.logger
            )
            clients[key] = client
            return client
        }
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
            return Array(clients.values)
        }
        for client in clients { await client.shutdown() }
    }
}
