internal import CZstd

/// Decompresses a stream if it is in the zstd format (RFC 8878), and otherwise passes it on. For one thread.
///
/// libarchive stops at libzstd's default window of 128 MiB, and has no option for that.
final class ZstdInput {
    typealias Read = (UnsafeMutableRawBufferPointer) throws -> Int

    /// Windows of up to 512 MiB, which containerd and Podman take too.
    private static let windowBitsMax: Int32 = 29
    private static let magicBytes = 4

    private let source: Read
    /// The bytes that were read from the source; those from `position` to `count` are not used yet.
    private let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 128 << 10, alignment: 16)
    private var position = 0
    private var count = 0
    private var hasBegun = false
    /// The decoder; nil for a stream in another format.
    private var decoder: OpaquePointer?
    private var isInsideFrame = false

    /// - Parameter source: fills a buffer with the next bytes and returns their number, or 0 at the end.
    init(_ source: @escaping Read) { self.source = source }

    deinit {
        ZSTD_freeDCtx(self.decoder)
        self.buffer.deallocate()
    }

    /// Fills a buffer with the next bytes and returns their number, or 0 at the end.
    func read(into output: UnsafeMutableRawBufferPointer) throws -> Int {
        if !self.hasBegun { try self.begin() }
        if let decoder { return try self.decompress(with: decoder, into: output) }
        guard self.position < self.count else { return try self.source(output) }
        let size = min(output.count, self.count - self.position)
        output.copyMemory(from: UnsafeRawBufferPointer(rebasing: self.buffer[self.position..<self.position + size]))
        self.position += size
        return size
    }

    /// Reads enough to tell the format.
    private func begin() throws {
        self.hasBegun = true
        while self.count < Self.magicBytes {
            let more = try self.source(UnsafeMutableRawBufferPointer(rebasing: self.buffer[self.count...]))
            guard more > 0 else { return }
            self.count += more
        }
        let magic = UInt32(littleEndian: self.buffer.loadUnaligned(as: UInt32.self))
        let isSkippableFrame = magic & ~0xF == 0x184D_2A50
        guard magic == 0xFD2F_B528 || isSkippableFrame else { return }
        guard let decoder = ZSTD_createDCtx() else { throw ArchiveError("libzstd is out of memory") }
        self.decoder = decoder
        try Self.check(ZSTD_DCtx_setParameter(decoder, ZSTD_d_windowLogMax, Self.windowBitsMax))
    }

    private func decompress(with decoder: OpaquePointer, into bytes: UnsafeMutableRawBufferPointer) throws -> Int {
        var output = ZSTD_outBuffer(dst: bytes.baseAddress, size: bytes.count, pos: 0)
        while true {
            // Inside a frame, the decoder may have output left even without further input.
            if self.position < self.count || self.isInsideFrame {
                var input = ZSTD_inBuffer(src: self.buffer.baseAddress, size: self.count, pos: self.position)
                let rest = ZSTD_decompressStream(decoder, &output, &input)
                try Self.check(rest)
                self.isInsideFrame = rest != 0
                self.position = input.pos
            }
            guard output.pos == 0 else { return output.pos }
            guard self.position == self.count else { continue }
            self.position = 0
            self.count = try self.source(self.buffer)
            guard self.count == 0 else { continue }
            guard !self.isInsideFrame else { throw ArchiveError("Truncated zstd input") }
            return 0
        }
    }

    private static func check(_ result: Int) throws(ArchiveError) {
        guard ZSTD_isError(result) != 0 else { return }
        throw ArchiveError("Zstd decompression failed: \(String(cString: ZSTD_getErrorName(result)))")
    }
}
