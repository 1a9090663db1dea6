internal import Core
internal import Logging
internal import Synchronization
internal import Transport

/// The HTTP clients for the runtime's streaming servers, of which there is nearly always one. State: `Mutex`.
final class RuntimeStreams: Sendable {
    private static let clientsMax = 8

    private let logger: Logger
    private let clients = Mutex<[HTTPEndpoint: HTTPClient]>([:])

    init(logger: Logger) {
        self.logger = logger
    }

    /// Proxies a request to the streaming URL that the runtime returned for it.
    func forward(_ url: String, request: HTTPServerRequest, response: HTTPResponseWriter) async throws {
        guard let target = HTTPURL(url), !target.isSecure else {
            throw OperationError("the runtime's streaming URL \(url) cannot be used")
        }
        let (client, forgotten) = try self.client(target.endpoint)
        for client in forgotten { await client.shutdown() }
        try await UpgradeProxy.forward(
            request,
            response,
            to: client,
            method: request.head.method,
            path: target.path,
            without: ["authorization"]
        )
    }

    private func client(_ endpoint: HTTPEndpoint) throws -> (HTTPClient, forgotten: [HTTPClient]) {
        try self.clients.withLock { clients in
            if let client = clients[endpoint] { return (client, []) }
            var options = HTTPClientOptions()
            options.version = .http1
            // Each upgraded stream takes a connection. The server in front decides how many streams there may be.
            options.connectionsMax = 10_000
            let client = try HTTPClient(endpoint: endpoint, options: options, logger: self.logger)
            // A runtime that was restarted has another port; the clients of old ones are of no more use.
            let forgotten = clients.count >= Self.clientsMax ? Array(clients.values) : []
            if !forgotten.isEmpty { clients = [:] }
            clients[endpoint] = client
            return (client, forgotten)
        }
    }
}
