internal import Transport

/// A session of a WebSocket subprotocol.
protocol WebSocketSession: Sendable {
    /// The subprotocol's name, as the handshake answers it.
    var subprotocol: String { get }
    /// Runs the session to its end and closes the connection.
    func run(_ socket: WebSocketConnection) async
}
