internal import CZlib
package import NIOCore

/// An incremental gzip compressor (RFC 1952). It uses level 1, which favors speed over size.
///
/// Data that is already compressed or random, as in Helm's Secrets, takes zlib the longest and shrinks the least. So
/// the start of each large section is a sample, which decides whether the rest is compressed or only stored.
package struct GzipStream: ~Copyable {
    private static let pieceBytes = 64 * 1024
    private static let sectionBytes = 256 * 1024
    private static let sampleBytes = 8 * 1024
    /// The size of a compressed sample up to which its section is worth compressing. Ordinary JSON shrinks to a quarter
    /// or less, and random data in Base64 to three quarters.
    private static let compressedSampleBytesMax = Self.sampleBytes * 3 / 5

    // zlib's state holds a pointer to the stream, so the stream must not move.
    private let stream: UnsafeMutablePointer<z_stream>

    /// An empty stream.
    package init() {
        self.stream = .allocate(capacity: 1)
        self.stream.initialize(to: z_stream())
        // Initialization fails only if memory runs out.
        precondition(martlet_gzip_init(self.stream, Z_BEST_SPEED) == Z_OK, "zlib can be set up")
    }

    deinit {
        deflateEnd(self.stream)
        self.stream.deallocate()
    }

    /// Compresses more bytes and returns the output that is ready so far, which may be empty.
    package mutating func compress(_ bytes: ByteBuffer) -> ByteBuffer {
        var output = ByteBuffer()
        output.reserveCapacity(bytes.readableBytes / 4)
        var rest = bytes
        while rest.readableBytes > 4 * Self.sampleBytes, let sample = rest.readSlice(length: Self.sampleBytes) {
            let section = rest.readSlice(length: min(rest.readableBytes, Self.sectionBytes)) ?? ByteBuffer()
            let isStored = self.compressedSize(of: sample, into: &output) > Self.compressedSampleBytesMax
            if isStored { self.setLevel(Z_NO_COMPRESSION, into: &output) }
            self.deflate(section, into: &output, flush: Z_NO_FLUSH)
            if isStored { self.setLevel(Z_BEST_SPEED, into: &output) }
        }
        self.deflate(rest, into: &output, flush: Z_NO_FLUSH)
        return output
    }

    /// Compresses a sample as a block of its own, and returns that block's size in bytes.
    private mutating func compressedSize(of sample: ByteBuffer, into output: inout ByteBuffer) -> Int {
        self.deflate(ByteBuffer(), into: &output, flush: Z_BLOCK)
        let before = output.readableBytes
        self.deflate(sample, into: &output, flush: Z_BLOCK)
        return output.readableBytes - before
    }

    private mutating func setLevel(_ level: Int32, into output: inout ByteBuffer) {
        // zlib keeps the level if it cannot end the current block in one call.
        self.deflate(ByteBuffer(), into: &output, flush: Z_BLOCK)
        _ = self.step(into: &output) { deflateParams($0, level, Z_DEFAULT_STRATEGY) }
    }

    /// Returns the output that lets a reader decompress all bytes so far, without waiting for more.
    package mutating func flush() -> ByteBuffer {
        var output = ByteBuffer()
        self.deflate(ByteBuffer(), into: &output, flush: Z_SYNC_FLUSH)
        return output
    }

    /// Ends the stream and returns the remaining output.
    package consuming func finish() -> ByteBuffer {
        var output = ByteBuffer()
        self.deflate(ByteBuffer(), into: &output, flush: Z_FINISH)
        return output
    }

    private mutating func deflate(_ bytes: ByteBuffer, into output: inout ByteBuffer, flush: Int32) {
        bytes.withUnsafeReadableBytes { source in
            var rest = source
            repeat {
                // zlib counts in 32 bits.
                let piece = UnsafeRawBufferPointer(rebasing: rest.prefix(1 << 30))
                rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(piece.count))
                // zlib only reads its input.
                self.stream.pointee.next_in = .init(mutating: piece.baseAddress?.assumingMemoryBound(to: UInt8.self))
                self.stream.pointee.avail_in = UInt32(piece.count)
                while self.step(into: &output, { CZlib.deflate($0, flush) }) {}
            } while !rest.isEmpty
        }
    }

    /// Lets a function of zlib fill one piece of output; true when there may be more.
    private mutating func step(into output: inout ByteBuffer, _ call: (UnsafeMutablePointer<z_stream>) -> Int32) -> Bool
    {
        output.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.pieceBytes) { space in
            self.stream.pointee.next_out = space.baseAddress?.assumingMemoryBound(to: UInt8.self)
            self.stream.pointee.avail_out = UInt32(Self.pieceBytes)
            _ = call(self.stream)
            return Self.pieceBytes - Int(self.stream.pointee.avail_out)
        }
        return self.stream.pointee.avail_out == 0
    }
}
