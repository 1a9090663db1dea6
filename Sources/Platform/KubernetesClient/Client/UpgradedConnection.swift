package import Transport

/// A connection that was upgraded from HTTP to WebSocket.
package struct UpgradedConnection: Sendable {
    /// The WebSocket that the connection was upgraded to.
    package var socket: WebSocketConnection
    /// The subprotocol that the server selected.
    package var subprotocol: String

    package init(socket: WebSocketConnection, subprotocol: String) {
        self.socket = socket
        self.subprotocol = subprotocol
    }
}
