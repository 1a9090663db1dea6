internal import Core
internal import Logging
internal import NIOCore
internal import NodeTunnel
internal import Synchronization
internal import Transport

/// Connections to servers outside of the cluster's own parts: webhooks and identity providers.
final class RemoteServers: Sendable {
    /// A server, with the TLS settings for connecting to it.
    struct Peer: Hashable, Sendable {
        var url: HTTPURL
        /// The CA bundle (PEM); nil uses the operating system's root CAs.
        var caPEM: String?
        /// The name that the server's certificate must bear, if not the URL's host.
        var serverName: String?
        /// The client certificate that this server presents, if any.
        var certificate: RenewableCertificate?
        var token: String?
        var trustsAnyone = false
        /// True if a user gave the URL, so that the proxy variables apply. A Service is always reached directly.
        var isExternal = false
        /// The proxy to use whatever those variables say.
        var proxy: HTTPProxy?

        init(url: HTTPURL, caPEM: String? = nil, serverName: String? = nil) {
            self.url = url
            self.caPEM = caPEM
            self.serverName = serverName
        }

        /// Describes the server at a URL that a user gave.
        init(external url: String, caPEM: String? = nil, serverName: String? = nil) throws {
            self.init(url: try HTTPURL(remote: url), caPEM: caPEM, serverName: serverName)
            self.isExternal = true
        }
    }

    /// The purpose of a connection.
    enum Use: Hashable, Sendable {
        /// Short calls of this server's own.
        case calls
        /// Requests of clients, any number of which may be watches.
        case proxied
        /// Connections that become streams, which takes HTTP/1.1.
        case upgraded
    }

    struct Answer: Sendable {
        var status: Int
        var contentType: String
        var bytes: [UInt8]
    }

    private static let answerBytesMax = 8 << 20
    private static let clientsMax = 256
    /// The maximum number of connections to one server for proxied requests.
    private static let proxiedMax = 10_000

    private struct Key: Hashable {
        var peer: Peer
        var use: Use
    }

    let logger: Logger
    /// The way to the servers on nodes that take no incoming connections.
    let tunnels = TunnelServer()
    private let clients = Mutex<[Key: HTTPClient]>([:])
    private let requests: Metric<Int>

    init(logger: Logger, metrics: MetricRegistry = MetricRegistry()) {
        self.logger = logger
        self.requests = metrics.counter(
            "rest_client_requests_total",
            help: "Requests to webhooks, identity providers and aggregated servers, by status code and method.",
            labels: ["code", "host", "method"]
        )
    }

    /// Sends one request with a JSON body, or none, and reads the whole answer.
    func send(
        _ method: String,
        _ peer: Peer,
        headers: HTTPHeaders = ["accept": "application/json"],
        body: [UInt8]? = nil,
        timeout: Duration
    ) async throws -> Answer {
        let client = try await self.client(peer, use: .calls)
        var headers = headers
        headers.append("user-agent", "martlet")
        if body != nil { headers.append("content-type", "application/json") }
        if let token = peer.token { headers.append("authorization", "Bearer \(token)") }
        // The name of a Service stands for all the addresses that its pods have over time.
        let host = peer.serverName ?? peer.url.authority
        var code = "<error>"
        defer { if !Task.isCancelled { self.requests.add(to: [code, host, method]) } }
        func execute(_ url: HTTPURL, within timeout: Duration) async throws -> HTTPClientResponse {
            let head = HTTPRequestHead(method: method, path: url.path, headers: headers)
            return try await client.execute(head, body: body.map { ByteBuffer(bytes: $0) }, timeout: timeout)
        }
        let clock = SystemWallClock()
        let start = clock.steady()
        var response = try await execute(peer.url, within: timeout)
        if let moved = Self.redirection(response, of: peer) {
            response = try await execute(moved, within: timeout - (clock.steady() - start))
        }
        code = String(response.status)
        let bytes = try await response.body.collect(upTo: Self.answerBytesMax)
        return Answer(
            status: response.status,
            contentType: response.headers.first("content-type") ?? "",
            bytes: Array(bytes.readableBytesView)
        )
    }

    /// Returns the URL at which a request is to be repeated, as when a web framework adds a slash to a path. Go would
    /// also go to another host, which lets a server aim the API server at anything that this can reach.
    private static func redirection(_ response: HTTPClientResponse, of peer: Peer) -> HTTPURL? {
        guard [307, 308].contains(response.status),
            let url = response.headers.first("location").flatMap(peer.url.resolve)
        else { return nil }
        return url.origin == peer.url.origin || url.host == peer.serverName ? url : nil
    }

    /// Returns the client for a server. All paths of one server share its connections.
    func client(_ peer: Peer, use: Use) async throws -> HTTPClient {
        var key = Key(peer: peer, use: use)
        key.peer.url.path = "/"
        if peer.isExternal, peer.proxy == nil { key.peer.proxy = try ProxySettings.current.proxy(for: peer.url) }
        let (client, evicted) = try self.clients.withLock { clients in
            if let client = clients[key] { return (client, [HTTPClient]()) }
            var evicted: [HTTPClient] = []
            if clients.count >= Self.clientsMax {
                evicted = Array(clients.values)
                clients = [:]
            }
            var options = HTTPClientOptions(proxy: key.peer.proxy)
            options.version = use == .upgraded ? .http1 : .negotiated
            if use != .calls { options.connectionsMax = Self.proxiedMax }
            let client = try HTTPClient(
                endpoint: key.peer.url.endpoint,
                tls: key.peer.url.isSecure ? Self.tls(key.peer) : nil,
                options: options,
                logger: self.logger
            )
            clients[key] = client
            return (client, evicted)
        }
        for client in evicted { await client.shutdown() }
        return client
    }

    private static func tls(_ peer: Peer) -> TLSClientConfiguration {
        let trust: TLSClientConfiguration.Trust =
            if peer.trustsAnyone { .anyone } else { peer.caPEM.map { .authorities(pem: $0) } ?? .system }
        var tls = TLSClientConfiguration(trust: trust, serverName: peer.serverName)
        tls.certificate = peer.certificate
        return tls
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
