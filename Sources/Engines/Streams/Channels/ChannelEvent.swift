package import NIOCore

/// An event received from the peer of a channel protocol.
package enum ChannelEvent: Hashable, Sendable {
    case data(channel: UInt8, ByteBuffer)
    /// The peer sends no more on this channel.
    case closed(channel: UInt8)
}
