package import NIOCore

extension ChannelProtocol {
    /// Kubernetes copies streams in pieces of this size, and some clients refuse messages that are much larger.
    private static let payloadBytesMax = 32 * 1024

    /// Encodes bytes for a channel as one WebSocket message, or as several if the payload is large.
    package func encode(channel: UInt8, _ payload: ByteBuffer, mask: UInt32? = nil) -> ByteBuffer {
        var rest = payload
        var frames = ByteBuffer()
        let frameCount = payload.readableBytes / Self.payloadBytesMax + 1
        frames.reserveCapacity(payload.readableBytes + frameCount * WebSocketFrame.headBytesMax)
        repeat {
            let piece = rest.readSlice(length: min(rest.readableBytes, Self.payloadBytesMax)) ?? ByteBuffer()
            if self.isBase64 {
                let text = ByteBuffer(string: Base64.encode(Array(buffer: piece)))
                WebSocketFrame.write(.text, first: UInt8(ascii: "0") &+ channel, text, mask: mask, to: &frames)
            } else {
                WebSocketFrame.write(.binary, first: channel, piece, mask: mask, to: &frames)
            }
        } while rest.readableBytes > 0
        return frames
    }

    /// Encodes the frame that closes a channel; nil before version 5, which added this feature.
    package func encodeClose(of channel: UInt8, mask: UInt32? = nil) -> ByteBuffer? {
        guard self.version >= 5 else { return nil }
        let message = ByteBuffer(bytes: [Channel.close.rawValue, channel])
        return WebSocketFrame.encode(.binary, message, mask: mask)
    }
}
