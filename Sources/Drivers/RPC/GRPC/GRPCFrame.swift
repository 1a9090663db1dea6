package import NIOCore

/// A builder for an outgoing message and its length prefix.
package struct GRPCFrame {
    private static let prefixBytes = 5
    /// The prefix, and the message so far.
    package private(set) var buffer: ByteBuffer

    /// Creates an empty message with room for `capacity` bytes.
    package init(capacity: Int) {
        self.buffer = ByteBufferAllocator().buffer(capacity: Self.prefixBytes + capacity)
        self.buffer.writeRepeatingByte(0, count: Self.prefixBytes)
    }

    /// Starts a message of `messageBytes` bytes, with room for `capacity` of them. The rest is sent separately.
    package init(capacity: Int, messageBytes: Int) {
        self.buffer = ByteBufferAllocator().buffer(capacity: Self.prefixBytes + capacity)
        self.buffer.writeMultipleIntegers(UInt8(0), UInt32(truncatingIfNeeded: messageBytes))
    }

    /// Appends bytes of the message.
    package mutating func append(_ bytes: [UInt8]) {
        self.buffer.writeBytes(bytes)
    }

    /// Appends bytes of the message.
    package mutating func append(_ bytes: Span<UInt8>) {
        bytes.withUnsafeBytes { _ = self.buffer.writeBytes($0) }
    }

    /// Appends `count` bytes of the message that `fill` writes.
    package mutating func append(count: Int, _ fill: (UnsafeMutableRawBufferPointer) -> Void) {
        self.buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { bytes in
            fill(UnsafeMutableRawBufferPointer(rebasing: bytes[..<count]))
            return count
        }
    }

    /// Returns the prefix and message and empties the frame, so that no second reference forces a copy of the bytes.
    package mutating func finish() -> ByteBuffer {
        let length = UInt32(truncatingIfNeeded: self.buffer.readableBytes - Self.prefixBytes)
        self.buffer.setInteger(length, at: self.buffer.readerIndex + 1)
        var finished = ByteBuffer()
        swap(&finished, &self.buffer)
        return finished
    }
}
