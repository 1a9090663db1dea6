package import NIOCore

/// An event decoded from received bytes, in frame order.
package enum HTTP2Event: Sendable {
    /// A request (on a server) or a response (on a client) began.
    case head(HTTP2StreamID, HTTP2Head)
    /// A piece of a body. It counts against the peer's window until `HTTP2Session.consume`.
    case data(HTTP2StreamID, ByteBuffer)
    /// The header fields after the body; an `end` event follows.
    case trailers(HTTP2StreamID, [HTTP2Field])
    /// The peer sends no more on this stream.
    case end(HTTP2StreamID)
    /// This side's last frame on the stream has been put into the output.
    case endSent(HTTP2StreamID)
    /// The stream is closed in both directions; the code is `noError` if it ended normally.
    case closed(HTTP2StreamID, HTTP2ErrorCode)
    /// The peer's settings took effect. The value is its limit on concurrent streams, if it sent one.
    case settings(concurrentStreamsMax: Int?)
    /// The answer to `HTTP2Session.ping`.
    case pong(UInt64)
    /// The peer sent GOAWAY: it accepts no streams after `last`.
    case goAway(last: HTTP2StreamID, HTTP2ErrorCode)
    /// Bytes of a body have been put into the output.
    case sent(HTTP2StreamID, bytes: Int)
}
