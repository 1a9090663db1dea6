internal import NIOCore

/// Cuts gRPC messages out of a byte stream: one byte of flags, four bytes of length, the message.
struct GRPCDeframer {
    private static let prefixBytes = 5
    /// If more bytes than this are missing from a message, the buffer reserves room for all of them at once.
    private static let growthBytes = 256 * 1024
    private let messageBytesMax: Int
    private var pending = ByteBuffer()

    init(messageBytesMax: Int) {
        self.messageBytesMax = messageBytesMax
    }

    mutating func append(_ chunk: ByteBuffer) {
        if self.pending.readableBytes == 0 {
            self.pending = chunk
        } else {
            self.pending.writeImmutableBuffer(chunk)
        }
    }

    /// The next complete message; nil if there is none yet.
    mutating func next() throws(GRPCStatus) -> [UInt8]? {
        guard let (flags, length) = self.pending.peekMultipleIntegers(as: (UInt8, UInt32).self) else { return nil }
        guard length <= self.messageBytesMax else {
            let sizes = "\(length) vs. \(self.messageBytesMax)"
            throw GRPCStatus(.resourceExhausted, "grpc: received message larger than max (\(sizes))")
        }
        let missing = Self.prefixBytes + Int(length) - self.pending.readableBytes
        guard missing <= 0 else {
            // Large messages come in many pieces: room for all of them is made once.
            if missing > Self.growthBytes { self.pending.reserveCapacity(minimumWritableBytes: missing) }
            return nil
        }
        guard flags == 0 else {
            let text =
                flags == 1
                ? "grpc: compressed flag set with identity or empty encoding"
                : "grpc: received unexpected payload format \(flags)"
            throw GRPCStatus(.internal, text)
        }
        self.pending.moveReaderIndex(forwardBy: Self.prefixBytes)
        let message = self.pending.readBytes(length: Int(length)) ?? []
        if self.pending.readableBytes == 0 { self.pending = ByteBuffer() }
        return message
    }

    /// Marks the end of the stream. Throws if it ended in the middle of a message.
    func finish() throws(GRPCStatus) {
        guard self.pending.readableBytes == 0 else { throw GRPCStatus(.internal, Self.cutOff) }
    }

    /// The error text for a truncated message.
    static let cutOff = "unexpected EOF"
    /// The status for a call that ends before its message.
    static let missing = GRPCStatus(.unknown, "EOF")

    /// Returns the message in the complete body of a unary call. Later bytes are ignored, as in the standard servers.
    static func only(_ body: ByteBuffer, messageBytesMax: Int) throws(GRPCStatus) -> [UInt8] {
        var deframer = GRPCDeframer(messageBytesMax: messageBytesMax)
        deframer.append(body)
        guard let message = try deframer.next() else {
            throw deframer.pending.readableBytes == 0 ? Self.missing : GRPCStatus(.unknown, Self.cutOff)
        }
        return message
    }

    /// Returns a message with its length prefix.
    static func frame(_ message: [UInt8]) -> ByteBuffer {
        var buffer = ByteBufferAllocator().buffer(capacity: Self.prefixBytes + message.count)
        buffer.writeMultipleIntegers(UInt8(0), UInt32(truncatingIfNeeded: message.count))
        buffer.writeBytes(message)
        return buffer
    }
}
