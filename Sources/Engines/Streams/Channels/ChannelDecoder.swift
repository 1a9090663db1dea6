internal import Core
package import NIOCore

/// Decodes the messages of a channel protocol. Binary messages pass through in pieces; base64 messages are buffered.
package struct ChannelDecoder: Sendable {
    /// The maximum size of one base64 message.
    private static let encodedBytesMax = 1 << 20

    private let subprotocol: ChannelProtocol
    private var channel: UInt8?
    private var collected = ByteBuffer()

    package init(_ subprotocol: ChannelProtocol) {
        self.subprotocol = subprotocol
    }

    /// Decodes one piece of a message and returns the resulting event, if any.
    package mutating func receive(
        _ piece: ByteBuffer,
        begins: Bool,
        ends: Bool
    ) throws(WebSocketError) -> ChannelEvent? {
        if begins {
            self.channel = nil
            self.collected.clear()
        }
        var piece = piece
        if self.channel == nil {
            guard let first: UInt8 = piece.readInteger() else { return nil }
            // Channels above 9 have the characters that follow the digits.
            self.channel = self.subprotocol.isBase64 ? first &- UInt8(ascii: "0") : first
        }
        guard let channel = self.channel else { return nil }
        if self.subprotocol.isBase64 || channel == ChannelProtocol.Channel.close.rawValue {
            guard self.collected.readableBytes + piece.readableBytes <= Self.encodedBytesMax else {
                throw WebSocketError(.tooBig, "message is longer than \(Self.encodedBytesMax) bytes")
            }
            self.collected.writeBuffer(&piece)
            guard ends else { return nil }
            piece = self.collected
        }
        if channel == ChannelProtocol.Channel.close.rawValue, self.subprotocol.version >= 5 {
            guard piece.readableBytes == 1, let closed: UInt8 = piece.readInteger() else {
                throw WebSocketError(.protocolError, "close message names no channel")
            }
            return .closed(channel: closed)
        }
        if self.subprotocol.isBase64 { piece = try Self.decode(piece) }
        return piece.readableBytes == 0 ? nil : .data(channel: channel, piece)
    }

    private static func decode(_ text: ByteBuffer) throws(WebSocketError) -> ByteBuffer {
        guard let data = Base64.decode(String(buffer: text)).bytes else {
            throw WebSocketError(.protocolError, "message is not base64")
        }
        return ByteBuffer(bytes: data)
    }
}
