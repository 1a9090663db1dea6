/// Carries requests to an API server: over HTTP, or to a fake in the same process.
package protocol APITransport: Sendable {
    /// Sends a request and returns when the response's head has arrived.
    /// - Throws: only if there is no response; an error status is returned as a response.
    func send(_ request: APIRequest) async throws -> APIResponse
    /// Upgrades a request to WebSocket with one of the subprotocols.
    /// - Throws: `StatusError` if the server refuses.
    func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection
    /// Closes all connections. No request may follow.
    func shutdown() async
}

extension APITransport {
    /// Throws by default: only an HTTP transport can upgrade.
    package func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        throw ClientError(.cannotUpgrade, "upgrade \(request.path)")
    }

    /// Does nothing by default, for transports without connections.
    package func shutdown() async {}
}

/// The answer to a request; its body may still be arriving.
package struct APIResponse: Sendable {
    /// The HTTP status.
    package var status: Int
    /// The media type of the body.
    package var contentType: String
    /// The server's warnings about the request.
    package var warnings: [String]
    /// The pause that the server asks for before the request is sent again.
    package var retryAfter: Duration?
    /// The body; may be read once.
    package var body: APIBody

    /// Describes a response.
    package init(status: Int, contentType: String, warnings: [String] = [], body: APIBody) {
        self.status = status
        self.contentType = contentType
        self.warnings = warnings
        self.body = body
    }
}
