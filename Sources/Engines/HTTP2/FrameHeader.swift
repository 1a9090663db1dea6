internal import NIOCore

/// The nine-byte frame header (RFC 9113 §4.1), with only what is needed to handle header blocks.
struct FrameHeader {
    static let size = 9
    /// The default maximum frame payload size (RFC 9113 §4.2); this side never raises it.
    static let payloadBytesMax = 16 * 1024

    private static let headers: UInt8 = 1
    private static let continuation: UInt8 = 9
    private static let endStream: UInt8 = 0x1
    private static let endHeaders: UInt8 = 0x4
    private static let padded: UInt8 = 0x8
    private static let priority: UInt8 = 0x20

    let length: Int
    private let type: UInt8
    private let flags: UInt8
    private let streamID: UInt32

    /// Reads the header at `index`; nil if it is incomplete.
    init?(_ bytes: ByteBuffer, at index: Int) {
        guard let start = bytes.getInteger(at: index, as: UInt32.self),
            let flags = bytes.getInteger(at: index + 4, as: UInt8.self),
            let streamID = bytes.getInteger(at: index + 5, as: UInt32.self)
        else { return nil }
        self.length = Int(start >> 8)
        self.type = UInt8(truncatingIfNeeded: start)
        self.flags = flags
        self.streamID = streamID
    }

    var endsHead: Bool { self.flags & Self.endHeaders != 0 }

    /// True for a HEADERS frame without END_HEADERS, which CONTINUATION frames follow.
    var isOpenHead: Bool { self.type == Self.headers && !self.endsHead }

    /// True for a CONTINUATION frame of the header block that began with `first`.
    func continues(_ first: FrameHeader) -> Bool {
        self.type == Self.continuation && self.streamID == first.streamID
    }

    /// Returns the payload of a HEADERS frame without its padding and priority (RFC 9113 §6.2).
    func fragment(of payload: [UInt8]) -> ArraySlice<UInt8> {
        let isPadded = self.flags & Self.padded != 0
        let start = (isPadded ? 1 : 0) + (self.flags & Self.priority != 0 ? 5 : 0)
        let padding = isPadded ? Int(payload.first ?? 0) : 0
        return payload.dropFirst(start).dropLast(padding)
    }

    /// Splits a header block into HEADERS and CONTINUATION frames, with the stream ID and END_STREAM flag of `first`.
    static func frames(of block: [UInt8], like first: FrameHeader) -> ByteBuffer {
        var frames = ByteBuffer()
        var rest = block[...]
        repeat {
            let payload = rest.prefix(Self.payloadBytesMax)
            rest = rest.dropFirst(payload.count)
            let isFirst = frames.readableBytes == 0
            frames.writeInteger(UInt32(payload.count) << 8 | UInt32(isFirst ? Self.headers : Self.continuation))
            let flags = isFirst ? first.flags & Self.endStream : 0
            frames.writeInteger(rest.isEmpty ? flags | Self.endHeaders : flags)
            frames.writeInteger(first.streamID)
            frames.writeBytes(payload)
        } while !rest.isEmpty
        return frames
    }
}
