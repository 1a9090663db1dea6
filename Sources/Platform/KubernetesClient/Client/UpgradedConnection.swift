package import Transport

/// A connection that has left HTTP for WebSocket.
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
