internal import NIOCore

/// Lets a server refuse a request with a header string of more than 64 KiB, for which nghttp2 would close the whole
/// connection. The filter gives nghttp2 a shorter string instead, and the sink is told that the head is too long.
///
/// Only a header block that spans several frames can contain such a string. Its frames are buffered until all have
/// arrived; everything else passes through unchanged.
struct LongFieldFilter {
    /// Bytes for nghttp2.
    struct Piece {
        var bytes: ByteBuffer
        /// True if the bytes are a header block in which a string was replaced.
        var isCut = false
    }

    private let heldBytesMax: Int
    /// The bytes remaining of the current frame, or of the client connection preface before any frame.
    private var unread: Int
    /// The buffered bytes: a partial frame header, or the frames of an incomplete header block.
    private var held = ByteBuffer()
    /// The number of buffered bytes that form complete frames of a header block.
    private var seenBytes = 0
    /// True if the filter has stopped buffering because nghttp2 is going to close the connection.
    private var isOff = false

    /// - Parameter headBytesMax: the maximum size of a header block's frames; a larger one ends the connection.
    init(prefaceBytes: Int, headBytesMax: Int) {
        self.unread = prefaceBytes
        self.heldBytesMax = headBytesMax
    }

    /// Returns the pieces to pass to nghttp2 now. Nil, the usual result, means that `received` is passed unchanged.
    mutating func accept(_ received: ByteBuffer) -> [Piece]? {
        guard !self.isOff else { return nil }
        var bytes = received
        let holds = self.held.readableBytes > 0
        if holds {
            bytes = self.held
            self.held = ByteBuffer()
            bytes.writeImmutableBuffer(received)
        }
        var passed = self.passFrames(of: bytes)
        guard holds || passed < bytes.readableBytes else { return nil }
        var pieces: [Piece] = []
        while true {
            if passed > 0, let piece = bytes.readSlice(length: passed) { pieces.append(Piece(bytes: piece)) }
            guard bytes.readableBytes > 0 else { return pieces }
            guard let headBytes = self.headBytes(in: bytes) else { return pieces + self.hold(bytes) }
            self.seenBytes = 0
            if let short = Self.cutHead(in: bytes, headBytes) {
                pieces.append(Piece(bytes: short, isCut: true))
                bytes.moveReaderIndex(forwardBy: headBytes)
            } else {
                self.unread = headBytes
            }
            passed = self.passFrames(of: bytes)
        }
    }

    /// The number of bytes to pass on before the next header block to buffer, or before a partial frame header.
    private mutating func passFrames(of bytes: ByteBuffer) -> Int {
        guard self.seenBytes == 0 else { return 0 }
        var passed = 0
        while true {
            let count = min(self.unread, bytes.readableBytes - passed)
            passed += count
            self.unread -= count
            guard self.unread == 0, let frame = FrameHeader(bytes, at: bytes.readerIndex + passed), !frame.isOpenHead
            else { return passed }
            self.unread = FrameHeader.size + frame.length
        }
    }

    /// The total length of the frames of the leading header block; nil while some are missing. Examines each frame
    /// once.
    private mutating func headBytes(in bytes: ByteBuffer) -> Int? {
        guard let first = FrameHeader(bytes, at: bytes.readerIndex) else { return nil }
        while let frame = FrameHeader(bytes, at: bytes.readerIndex + self.seenBytes) {
            guard self.seenBytes == 0 || frame.continues(first), frame.length <= FrameHeader.payloadBytesMax else {
                self.isOff = true
                return nil
            }
            let end = self.seenBytes + FrameHeader.size + frame.length
            guard end <= bytes.readableBytes else { return nil }
            self.seenBytes = end
            if frame.endsHead { return end }
        }
        return nil
    }

    private mutating func hold(_ bytes: ByteBuffer) -> [Piece] {
        if bytes.readableBytes > self.heldBytesMax { self.isOff = true }
        if self.isOff { return [Piece(bytes: bytes)] }
        precondition(
            self.seenBytes <= bytes.readableBytes,
            "examined \(self.seenBytes) of \(bytes.readableBytes) bytes"
        )
        self.held = bytes
        return []
    }

    /// Returns the header block in the first `count` bytes with its overlong strings replaced; nil if it has none.
    private static func cutHead(in bytes: ByteBuffer, _ count: Int) -> ByteBuffer? {
        guard count > HeaderBlock.stringBytesMax, let first = FrameHeader(bytes, at: bytes.readerIndex) else {
            return nil
        }
        var block = [UInt8]()
        var offset = 0
        while offset < count, let frame = FrameHeader(bytes, at: bytes.readerIndex + offset) {
            let start = bytes.readerIndex + offset + FrameHeader.size
            let payload = bytes.getBytes(at: start, length: frame.length) ?? []
            block += offset == 0 ? frame.fragment(of: payload) : payload[...]
            offset += FrameHeader.size + frame.length
        }
        return HeaderBlock.cut(block).map { FrameHeader.frames(of: $0, like: first) }
    }
}
