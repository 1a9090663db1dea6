package import NIOCore

/// A byte stream over WebSocket messages, ignoring their boundaries. It is used to tunnel SPDY (KEP-4006).
package struct WebSocketTunnel: ByteConnection {
    private let socket: WebSocketConnection

    package init(_ socket: WebSocketConnection) {
        self.socket = socket
    }

    package func read() async throws -> ByteBuffer? {
        while let piece = try await self.socket.next() {
            if piece.bytes.readableBytes > 0 { return piece.bytes }
        }
        return nil
    }

    package func write(_ bytes: ByteBuffer) async throws { try await self.socket.send(message: bytes) }

    package func finish() async { await self.socket.close() }
}
