package import NIOCore

/// Writes frames (RFC 6455 §5.2).
///
///     0               1               2               3
///     |F|R|R|R| opcode|M| length (7)  | length (16, if 126, or 64, if 127) …
///     | masking key (32, if M) …      | payload …
package enum WebSocketFrame {
    /// The kinds of frames.
    package enum Opcode: UInt8, Sendable, CaseIterable {
        case continuation = 0
        case text = 1
        case binary = 2
        case close = 8
        case ping = 9
        case pong = 10

        var isControl: Bool { self.rawValue >= 8 }
    }

    /// Control frames hold no more than this (RFC 6455 §5.5).
    static let controlBytesMax = 125
    static let headBytesMax = 14

    /// Encodes a whole message or a control frame as one frame. A client passes a mask; a server does not.
    package static func encode(_ opcode: Opcode, _ payload: ByteBuffer, mask: UInt32? = nil) -> ByteBuffer {
        var frame = ByteBuffer()
        frame.reserveCapacity(payload.readableBytes + Self.headBytesMax)
        Self.write(opcode, payload, mask: mask, to: &frame)
        return frame
    }

    /// Appends a frame to a buffer.
    /// - Parameter first: a byte that the message has before `payload`.
    static func write(
        _ opcode: Opcode,
        first: UInt8? = nil,
        _ payload: ByteBuffer,
        mask: UInt32?,
        to frame: inout ByteBuffer
    ) {
        let count = payload.readableBytes + (first == nil ? 0 : 1)
        precondition(!opcode.isControl || count <= Self.controlBytesMax, "\(opcode) frame of \(count) bytes")
        frame.writeInteger(0x80 | opcode.rawValue)
        let maskBit: UInt8 = mask == nil ? 0 : 0x80
        switch count {
        case ...125: frame.writeInteger(maskBit | UInt8(count))
        case ...0xffff:
            frame.writeInteger(maskBit | 126)
            frame.writeInteger(UInt16(count))
        default:
            frame.writeInteger(maskBit | 127)
            frame.writeInteger(UInt64(count))
        }
        if let mask { frame.writeInteger(mask) }
        if let first { frame.writeInteger(first) }
        frame.writeImmutableBuffer(payload)
        if let mask { Self.mask(last: count, of: &frame, mask, offset: 0) }
    }

    /// A close frame.
    package static func close(_ code: WebSocketError.Code, mask: UInt32? = nil) -> ByteBuffer {
        Self.encode(.close, ByteBuffer(integer: code.rawValue), mask: mask)
    }

    /// Masks or unmasks a piece of a payload that begins `offset` bytes after the payload does (RFC 6455 §5.3).
    static func mask(last count: Int, of bytes: inout ByteBuffer, _ key: UInt32, offset: Int) {
        let shift = UInt32(offset % 4) * 8
        // The key's first byte is its most significant one. Rotate the key to line up with the start of this piece.
        let turned = shift == 0 ? key : key << shift | key >> (32 - shift)
        let wide = UInt64(turned) << 32 | UInt64(turned)
        bytes.withUnsafeMutableReadableBytes { all in
            let raw = UnsafeMutableRawBufferPointer(rebasing: all.suffix(count))
            var index = 0
            while index + 8 <= raw.count {
                let word = raw.loadUnaligned(fromByteOffset: index, as: UInt64.self)
                raw.storeBytes(of: word ^ wide.bigEndian, toByteOffset: index, as: UInt64.self)
                index += 8
            }
            while index < raw.count {
                raw[index] ^= UInt8(truncatingIfNeeded: turned >> UInt32(24 - index % 4 * 8))
                index += 1
            }
        }
    }
}
