internal import FoundationEssentials
package import NIOCore

extension ChannelProtocol {
    /// Kubernetes copies streams in pieces of this size, and some clients refuse messages that are much larger.
    private static let payloadBytesMax = 32 * 1024

    /// Encodes bytes for a channel as one WebSocket message, or as several if the payload is large.
    package func encode(channel: UInt8, _ payload: ByteBuffer, mask: UInt32? = nil) -> ByteBuffer {
        guard payload.readableBytes > Self.payloadBytesMax else {
            return self.frame(channel: channel, payload, mask: mask)
        }
        var rest = payload
        var frames = ByteBuffer()
        while rest.readableBytes > 0, let piece = rest.readSlice(length: min(rest.readableBytes, Self.payloadBytesMax))
        {
            frames.writeImmutableBuffer(self.frame(channel: channel, piece, mask: mask))
        }
        return frames
    }

    private func frame(channel: UInt8, _ payload: ByteBuffer, mask: UInt32?) -> ByteBuffer {
        var message = ByteBuffer()
        guard self.isBase64 else {
            message.reserveCapacity(payload.readableBytes + 1)
            message.writeInteger(channel)
            message.writeImmutableBuffer(payload)
            return WebSocketFrame.encode(.binary, message, mask: mask)
        }
        message.writeInteger(UInt8(ascii: "0") &+ channel)
        message.writeBytes(Data(payload.readableBytesView).base64EncodedData())
        return WebSocketFrame.encode(.text, message, mask: mask)
    }

    /// Encodes the frame that closes a channel; nil before version 5, which added this feature.
    package func encodeClose(of channel: UInt8, mask: UInt32? = nil) -> ByteBuffer? {
        guard self.version >= 5 else { return nil }
        let message = ByteBuffer(bytes: [Channel.close.rawValue, channel])
        return WebSocketFrame.encode(.binary, message, mask: mask)
    }
}
