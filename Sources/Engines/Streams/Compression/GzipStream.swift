internal import CZlib
package import NIOCore

/// An incremental gzip compressor (RFC 1952). It uses level 1, which favors speed over size.
package struct GzipStream: ~Copyable {
    private static let pieceBytes = 64 * 1024

    // zlib's state holds a pointer to the stream, so the stream must not move.
    private let stream: UnsafeMutablePointer<z_stream>

    /// An empty stream.
    package init() {
        self.stream = .allocate(capacity: 1)
        self.stream.initialize(to: z_stream())
        // Initialization fails only if memory runs out.
        precondition(martlet_gzip_init(self.stream, 1) == Z_OK, "zlib can be set up")
    }

    deinit {
        deflateEnd(self.stream)
        self.stream.deallocate()
    }

    /// Compresses more bytes and returns the output that is ready so far, which may be empty.
    package mutating func compress(_ bytes: ByteBuffer) -> ByteBuffer {
        var output = ByteBuffer()
        output.reserveCapacity(bytes.readableBytes / 4)
        self.deflate(bytes, into: &output, flush: Z_NO_FLUSH)
        return output
    }

    /// Ends the stream and returns the remaining output.
    package consuming func finish() -> ByteBuffer {
        var output = ByteBuffer()
        self.deflate(ByteBuffer(), into: &output, flush: Z_FINISH)
        return output
    }

    private mutating func deflate(_ bytes: ByteBuffer, into output: inout ByteBuffer, flush: Int32) {
        var input = bytes
        input.withUnsafeMutableReadableBytes { source in
            var rest = source
            repeat {
                // zlib counts in 32 bits.
                let piece = UnsafeMutableRawBufferPointer(rebasing: rest.prefix(1 << 30))
                rest = UnsafeMutableRawBufferPointer(rebasing: rest.dropFirst(piece.count))
                self.stream.pointee.next_in = piece.baseAddress?.assumingMemoryBound(to: UInt8.self)
                self.stream.pointee.avail_in = UInt32(piece.count)
                while self.step(into: &output, flush) {}
            } while !rest.isEmpty
        }
    }

    /// Deflates into one piece of output; true when there may be more.
    private mutating func step(into output: inout ByteBuffer, _ flush: Int32) -> Bool {
        output.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.pieceBytes) { space in
            self.stream.pointee.next_out = space.baseAddress?.assumingMemoryBound(to: UInt8.self)
            self.stream.pointee.avail_out = UInt32(Self.pieceBytes)
            _ = CZlib.deflate(self.stream, flush)
            return Self.pieceBytes - Int(self.stream.pointee.avail_out)
        }
        return self.stream.pointee.avail_out == 0
    }
}
