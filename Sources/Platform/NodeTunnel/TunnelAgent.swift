package import Core
internal import Linux
package import Logging
internal import Logs
internal import NIOCore
internal import NIOPosix
package import Transport

/// A worker's end of its tunnel to one API server.
package struct TunnelAgent: Sendable {
    /// The server's request for a connection.
    private struct Order {
        var token: String
        var address: IPAddress
        var port: Int

        init?(_ line: String) {
            let words = line.parts(" ")
            guard words.count == 3, let address = IPAddress(words[1]), let port = UInt16(words[2]) else { return nil }
            self.token = words[0]
            self.address = address
            self.port = Int(port)
        }
    }

    private struct Refused: Error, CustomStringConvertible {
        let status: Int
        var description: String { "the API server answers \(self.status)" }
    }

    private static let silenceMax = TunnelProtocol.heartbeatInterval * 3
    private static let connectTimeout = Duration.seconds(5)
    /// The pause after a rejection, as by a server of an earlier release.
    private static let rejectionPause = Duration.seconds(30)
    private static let lineBytesMax = 1024

    private let address: IPAddress
    private let endpoint: HTTPEndpoint
    private let tls: TLSClientConfiguration
    private let clock: any WallClock
    private let logger: Logger
    /// Gets the address from which the server sees the worker connect; nil if that is the worker's own.
    package var didConnect: @Sendable (_ translated: IPAddress?) -> Void = { _ in }

    /// - Parameter tls: the cluster's CA, and the node's client certificate.
    package init(server: IPAddress, port: Int, tls: TLSClientConfiguration, clock: any WallClock, logger: Logger) {
        self.address = server
        self.endpoint = .tcp(host: server.description, port: port)
        self.tls = tls
        self.clock = clock
        self.logger = logger
    }

    /// Keeps the tunnel open until the task is cancelled.
    package func run() async throws {
        // The relayed connections outlive the request that has ordered them.
        try await withThrowingDiscardingTaskGroup { relays in
            var backoff = Backoff(first: .milliseconds(100), max: .seconds(2))
            while true {
                var pause = backoff.next()
                do {
                    try await self.follow { order in
                        backoff.reset()
                        if let order { relays.addTask { await self.carry(order) } }
                    }
                } catch {
                    try Task.checkCancellation()
                    if error is Refused { pause = Self.rejectionPause }
                    self.logger.failed(to: "keep the tunnel", "\(self.endpoint)", cause: error, logAfter: .seconds(60))
                }
                try await self.clock.sleep(for: pause)
            }
        }
    }

    private func client(_ version: HTTPClientOptions.Version) throws -> HTTPClient {
        var options = HTTPClientOptions()
        options.version = version
        options.connectTimeout = Self.connectTimeout
        return try HTTPClient(endpoint: self.endpoint, tls: self.tls, options: options, logger: self.logger)
    }

    /// Opens the tunnel on a new connection, and passes on its lines until it ends or falls silent.
    private func follow(_ onLine: (Order?) -> Void) async throws {
        let client = try self.client(.http2)
        try await client.shuttingDown {
            var head = HTTPRequestHead(method: "GET", path: TunnelProtocol.path)
            head.headers.set(TunnelProtocol.sourceHeader, self.address.localSource?.description ?? "")
            let response = try await client.execute(head)
            guard response.status == 200 else { throw Refused(status: response.status) }
            self.logger.succeeded(to: "keep the tunnel", "\(self.endpoint)")
            let seen = response.headers.first(TunnelProtocol.translatedHeader).flatMap { IPAddress($0) }
            // The connection may come from another address of this machine, such as a temporary one of IPv6.
            self.didConnect(seen?.localSource == seen ? nil : seen)
            var rest = ""
            // A server that does not need the tunnel sends nothing.
            var timeout: Duration?
            while let bytes = try await self.clock.withTimeout(timeout, { try await response.body.next() }) ?? nil {
                timeout = Self.silenceMax
                rest += String(buffer: bytes)
                while case (let line, let tail?) = rest.cut(at: "\n") {
                    rest = tail
                    onLine(Order(line))
                }
                guard rest.utf8.count <= Self.lineBytesMax else { return }
            }
        }
    }

    /// Connects to the destination and to the server, and relays between them.
    private func carry(_ order: Order) async {
        let socket = await self.connect(for: order)
        defer { socket?.close() }
        var head = HTTPRequestHead(method: "POST", path: TunnelProtocol.path)
        if socket != nil { head.headers = TunnelProtocol.upgrade }
        head.headers.set(TunnelProtocol.tokenHeader, order.token)
        do {
            let client = try self.client(.http1)
            try await client.shuttingDown { [head] in
                guard let socket else { return _ = try await client.execute(head, timeout: Self.connectTimeout) }
                try await socket.channel.eventLoop.host {
                    let exchange = try await client.open(head)
                    let response = try await exchange.response()
                    guard response.status == 101 else { throw Refused(status: response.status) }
                    await relay(ClientTunnel(exchange, response), socket)
                    await exchange.waitForClose()
                }
            }
            self.logger.succeeded(to: "relay a connection", "\(self.endpoint)")
        } catch {
            self.logger.failed(to: "relay a connection", "\(self.endpoint)", cause: error)
        }
    }

    private func connect(for order: Order) async -> SocketConnection? {
        let destination = "\(order.address.description.asURLHost):\(order.port)"
        do {
            let socket = try await ClientBootstrap(group: TransportLoops.shared)
                .connectTimeout(TimeAmount(Self.connectTimeout))
                .connect(to: SocketAddress(ipAddress: order.address.description, port: order.port)) { channel in
                    channel.eventLoop.makeCompletedFuture { try SocketConnection(channel) }
                }
            self.logger.succeeded(to: "connect for the API server")
            return socket
        } catch {
            self.logger.failed(to: "connect for the API server", cause: "\(destination): \(error)", logAfter: .zero)
            return nil
        }
    }
}
