/// Carries requests to an API server: over HTTP, or to a fake in the same process.
package protocol APITransport: Sendable {
    /// Sends a request and returns when the response's head is here.
    /// - Throws: when there is no answer at all; an answer that says no is a response.
    func send(_ request: APIRequest) async throws -> APIResponse
    /// Asks to leave HTTP for WebSocket, speaking one of the subprotocols.
    /// - Throws: `StatusError` when the server does not want to.
    func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection
    /// Lets go of all connections; no request follows.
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
