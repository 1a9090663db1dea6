package import NIOCore

/// An event received on a WebSocket connection.
package enum WebSocketEvent: Hashable, Sendable {
    /// A piece of a message, as it arrived. Messages are never buffered; `begins` and `ends` mark the first and the
    /// last piece. Text and binary messages are not distinguished.
    case data(ByteBuffer, begins: Bool, ends: Bool)
    /// To be answered with a pong that carries the same bytes (RFC 6455 §5.5.2).
    case ping(ByteBuffer)
    case pong(ByteBuffer)
    /// The peer sent a close frame. The code is nil if the frame has none.
    case close(code: UInt16?)
}
