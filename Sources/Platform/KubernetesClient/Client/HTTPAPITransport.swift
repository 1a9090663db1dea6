internal import Credentials
internal import NIOCore
internal import Streams
internal import Synchronization
internal import Transport

/// Sends requests over HTTP/2, in protobuf. WebSocket upgrades use separate HTTP/1.1 connections.
package struct HTTPAPITransport: APITransport {
    /// The `Accept` headers for an object and a list. Custom resources have no protobuf form, so they come as metadata.
    private static let accepted = (
        object: Self.accept("PartialObjectMetadata"), list: Self.accept("PartialObjectMetadataList")
    )

    private static func accept(_ form: String) -> String {
        let protobuf = "application/vnd.kubernetes.protobuf"
        return "\(protobuf),\(protobuf);as=\(form);g=meta.k8s.io;v=v1"
    }

    private let http: HTTPClient
    private let upgrading: UpgradingClient
    private let pathPrefix: String
    private let requestTimeout: Duration?
    private var fixedHeaders: HTTPHeaders
    private let tokenFile: TokenFile?
    private let metrics: ClientMetrics

    /// A transport to one server; nothing is connected yet.
    package init(_ configuration: ClientConfiguration, logger: Logger) throws {
        var options = HTTPClientOptions(proxy: configuration.proxy)
        if configuration.allowsHTTP1 { options.version = configuration.tls == nil ? .http1 : .negotiated }
        self.http = try HTTPClient(
            endpoint: configuration.endpoint,
            tls: configuration.tls,
            options: options,
            logger: logger
        )
        self.upgrading = UpgradingClient(configuration, logger: logger)
        self.metrics = ClientMetrics(configuration)
        self.pathPrefix = configuration.pathPrefix
        var headers: HTTPHeaders = ["user-agent": configuration.userAgent]
        for (name, value) in configuration.headers { headers.append(name, value) }
        self.requestTimeout = configuration.requestTimeout
        self.tokenFile = configuration.tokenPath.map { TokenFile(path: $0, token: configuration.token ?? "") }
        if let token = configuration.token, self.tokenFile == nil {
            headers.append("authorization", "Bearer \(token)")
        }
        self.fixedHeaders = headers
    }

    private var headers: HTTPHeaders {
        var headers = self.fixedHeaders
        if let tokenFile { headers.append("authorization", "Bearer \(tokenFile.token)") }
        return headers
    }

    /// Returns a transport that shares these connections and authenticates with a bearer token.
    package func bearing(_ token: String) -> HTTPAPITransport {
        var transport = self
        transport.fixedHeaders.append("authorization", "Bearer \(token)")
        return transport
    }

    package func send(_ request: APIRequest) async throws -> APIResponse {
        try request.checkNames()
        var head = HTTPRequestHead(
            method: request.verb.method,
            path: self.pathPrefix + request.path,
            headers: self.headers
        )
        let accepted = request.verb == .list ? Self.accepted.list : Self.accepted.object
        head.headers.append("accept", request.accept ?? accepted)
        if request.body != nil {
            if case .patch(let type) = request.verb {
                head.headers.append("content-type", type.rawValue)
            } else {
                head.headers.append("content-type", request.contentType ?? "application/vnd.kubernetes.protobuf")
            }
        }
        let timeout = request.isLongRunning ? Self.timeout(ofWatch: request) : self.requestTimeout
        let start = SystemWallClock().steady()
        var status: Int?
        defer { if !Task.isCancelled { self.metrics.count(request, status: status, start: start) } }
        let response = try await self.http.execute(head, body: request.body, timeout: timeout)
        status = response.status
        let body = response.body
        var answer = APIResponse(
            status: response.status,
            contentType: response.headers.first("content-type") ?? "",
            warnings: response.headers.all("warning").compactMap(Self.warning),
            body: APIBody { try await body.next() }
        )
        if answer.status >= 400 {
            answer.retryAfter = response.headers.first("retry-after").flatMap { UInt16($0) }.map { .seconds($0) }
        }
        return answer
    }

    /// The time after which a watch that the server should have ended is taken for stuck, as in a proxy.
    private static func timeout(ofWatch request: APIRequest) -> Duration? {
        request.query.first { $0.name == "timeoutSeconds" }.flatMap { UInt16($0.value) }.map { .seconds(Int($0) + 30) }
    }

    /// Returns the text of a `Warning` header of the form `299 - "text"`.
    static func warning(_ header: String) -> String? {
        guard let start = header.firstIndex(of: "\"") else { return nil }
        var text = ""
        var isEscaped = false
        for character in header[start...].dropFirst().codePoints {
            if !isEscaped, character == "\"" { return text }
            isEscaped = !isEscaped && character == "\\"
            if !isEscaped { text.append(character) }
        }
        return nil
    }

    package func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try request.checkNames()
        var random = SystemRandomNumberGenerator()
        let key = WebSocketHandshake.key((0..<16).map { _ in UInt8.random(in: 0...255, using: &random) })
        var headers = self.headers
        headers.append("connection", "Upgrade")
        headers.append("upgrade", "websocket")
        headers.append("sec-websocket-version", "13")
        headers.append("sec-websocket-key", key)
        headers.append("sec-websocket-protocol", subprotocols.joined(separator: ", "))
        let head = HTTPRequestHead(
            method: request.verb.method,
            path: self.pathPrefix + request.path,
            headers: headers
        )
        let exchange = try await self.upgrading.get().open(head)
        let late = TransportError(.timedOut, "wait for the upgrade of the connection")
        let response = try await SystemWallClock().withTimeout(self.requestTimeout, throwing: late) {
            try await exchange.response()
        }
        guard response.status == 101 else { throw try await Self.error(for: response) }
        let chosen = response.headers.first("sec-websocket-protocol") ?? ""
        guard response.headers.first("sec-websocket-accept") == WebSocketHandshake.accept(key),
            subprotocols.contains(chosen)
        else {
            exchange.body.cancel()
            throw ClientError(.cannotUpgrade, "upgrade \(request.path): invalid WebSocket handshake response")
        }
        let socket = WebSocketConnection(ClientTunnel(exchange, response), isClient: true)
        return UpgradedConnection(socket: socket, subprotocol: chosen)
    }

    /// The error for a refused upgrade: a `Status`, or the message of a kubelet or runtime behind the server.
    private static func error(for response: HTTPClientResponse) async throws -> any Error {
        let body = try await response.body.collect(upTo: 1 << 20)
        let bytes = Array(body.readableBytesView)
        if let status = try? MetaV1.Status(json: bytes), status.status == "Failure" { return StatusError(status) }
        return ClientError(.cannotUpgrade, String(decoding: bytes, as: UTF8.self).trimmed)
    }

    /// Closes all connections.
    package func shutdown() async {
        await self.upgrading.shutdown()
        await self.http.shutdown()
    }
}

/// A file with a bearer token that another process rotates, as the kubelet does for pods. State: `Mutex`.
final class TokenFile: Sendable {
    private struct State {
        var token: String
        var readAt: Instant
    }

    private let path: String
    private let interval: Duration
    private let clock: any WallClock
    private let state: Mutex<State>

    /// - Parameters:
    ///   - token: the token that was just read from the file.
    ///   - interval: how long a token is cached before the file is read again.
    init(path: String, token: String, interval: Duration = .seconds(10), clock: any WallClock = SystemWallClock()) {
        self.path = path
        self.interval = interval
        self.clock = clock
        self.state = Mutex(State(token: token, readAt: clock.steady()))
    }

    /// The token as it is now; the last one while the file cannot be read.
    var token: String {
        self.state.withLock { state in
            let now = self.clock.steady()
            if now - state.readAt >= self.interval {
                state = State(token: (try? Kubeconfig.token(path: self.path)) ?? state.token, readAt: now)
            }
            return state.token
        }
    }
}

extension HTTPAPITransport {
    /// The HTTP/1.1 client for upgrades. It is created on first use: it costs a TLS context and is rarely needed.
    private final class UpgradingClient: Sendable {
        private let configuration: ClientConfiguration
        private let logger: Logger
        private let client = Mutex<HTTPClient?>(nil)

        init(_ configuration: ClientConfiguration, logger: Logger) {
            self.configuration = configuration
            self.logger = logger
        }

        func get() throws -> HTTPClient {
            try self.client.withLock { client in
                if let client { return client }
                var options = HTTPClientOptions(proxy: self.configuration.proxy)
                options.version = .http1
                let made = try HTTPClient(
                    endpoint: self.configuration.endpoint,
                    tls: self.configuration.tls,
                    options: options,
                    logger: self.logger
                )
                client = made
                return made
            }
        }

        func shutdown() async {
            await self.client.withLock { $0 }?.shutdown()
        }
    }
}
