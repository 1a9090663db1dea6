internal import CZlib
package import NIOCore

/// Bytes that are kept in the gzip format (RFC 1952), to save memory. It cannot be made from foreign compressed data.
package struct Gzipped: Equatable, Sendable {
    /// The input that is gathered for one call of the compressor.
    private static let gatheredBytes = 64 * 1024

    /// The compressed form, as a response with `Content-Encoding: gzip` has it.
    package let compressed: [UInt8]
    /// The size of the original in bytes.
    package let count: Int

    /// Compresses the pieces that `produce` writes, so that the original is never whole in memory.
    package init(_ produce: (_ write: ([UInt8]) -> Void) -> Void) {
        var stream = GzipStream()
        var input = ByteBuffer()
        var output = ByteBuffer()
        var count = 0
        produce { piece in
            count += input.writeBytes(piece)
            guard input.readableBytes >= Self.gatheredBytes else { return }
            output.writeImmutableBuffer(stream.compress(input))
            input.clear()
        }
        output.writeImmutableBuffer(stream.compress(input))
        output.writeImmutableBuffer(stream.finish())
        // A buffer's capacity is a power of two, whereas an array has no spare room.
        self.compressed = Array(buffer: output)
        self.count = count
    }

    /// Returns the original.
    package func decompressed() -> ByteBuffer {
        // zlib's state holds a pointer to the stream, so the stream must not move.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer { stream.deallocate() }
        precondition(martlet_gunzip_init(stream) == Z_OK, "zlib can be set up")
        defer { inflateEnd(stream) }
        var output = ByteBuffer()
        self.compressed.withUnsafeBytes { source in
            _ = output.writeWithUnsafeMutableBytes(minimumWritableBytes: self.count + 1) { space in
                let input = source.baseAddress?.assumingMemoryBound(to: UInt8.self)
                stream.pointee.next_in = UnsafeMutablePointer(mutating: input)
                stream.pointee.avail_in = UInt32(source.count)
                stream.pointee.next_out = space.baseAddress?.assumingMemoryBound(to: UInt8.self)
                stream.pointee.avail_out = UInt32(self.count + 1)
                precondition(inflate(stream, Z_FINISH) == Z_STREAM_END, "zlib reads what it has written")
                return self.count
            }
        }
        return output
    }
}
