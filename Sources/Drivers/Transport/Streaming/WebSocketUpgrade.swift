internal import Streams

/// The server's side of a WebSocket handshake (RFC 6455 §4.2).
package enum WebSocketUpgrade {
    /// A rejected handshake, answered with a plain HTTP response.
    package struct HandshakeError: Error {
        package var status: Int
        package var message: String
        package var headers: HTTPHeaders

        package init(status: Int, message: String, headers: HTTPHeaders = [:]) {
            self.status = status
            self.message = message
            self.headers = headers
        }
    }

    /// True if the request asks for a WebSocket upgrade.
    package static func isAsked(_ headers: HTTPHeaders) -> Bool {
        UpgradeProxy.upgrade(headers)?.lowercased() == "websocket"
    }

    /// The subprotocols that a client offers, in its order.
    package static func offered(_ headers: HTTPHeaders) -> [String] {
        headers.items("sec-websocket-protocol")
    }

    /// Agrees to a WebSocket and a subprotocol ("": none), and returns the connection.
    /// - Throws: `HandshakeError` before anything was answered.
    package static func accept(_ request: HTTPServerRequest, _ response: HTTPResponseWriter, subprotocol: String)
        async throws -> WebSocketConnection
    {
        try await response.sendHead(status: 101, headers: try Self.answer(request.head.headers, subprotocol))
        return WebSocketConnection(ServerTunnel(request, response), isClient: false)
    }

    /// The head of a 101 that agrees to WebSocket and a subprotocol ("": none).
    package static func answer(_ headers: HTTPHeaders, _ subprotocol: String) throws(HandshakeError) -> HTTPHeaders {
        guard headers.first("sec-websocket-version") == "13" else {
            throw HandshakeError(
                status: 400,
                message: "only version 13 of WebSocket is served",
                headers: ["sec-websocket-version": "13"]
            )
        }
        guard let key = headers.first("sec-websocket-key"), WebSocketHandshake.isKey(key) else {
            throw HandshakeError(status: 400, message: "Sec-WebSocket-Key is missing or invalid")
        }
        var answer: HTTPHeaders = [
            "upgrade": "websocket", "connection": "Upgrade",
            "sec-websocket-accept": WebSocketHandshake.accept(key),
        ]
        if !subprotocol.isEmpty { answer.append("sec-websocket-protocol", subprotocol) }
        return answer
    }
}
