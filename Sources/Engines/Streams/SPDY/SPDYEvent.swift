package import NIOCore

/// An event from the peer of a SPDY session.
package enum SPDYEvent: Hashable, Sendable {
    /// The peer opened a stream. `ends` is true if it will send no data on it.
    case opened(UInt32, SPDYHeaders, ends: Bool)
    /// The peer replied to a stream that this side opened.
    case replied(UInt32, SPDYHeaders, ends: Bool)
    /// Data on a stream. `ends` is true for the last bytes.
    case data(UInt32, ByteBuffer, ends: Bool)
    /// The peer reset a stream, or this side reset it because the peer sent data after its end.
    case reset(UInt32, status: UInt32)
    /// The peer sent GOAWAY: it neither opens nor accepts more streams.
    case goAway
}
