internal import NIOCore

/// Cuts a stream into whole lines, and puts an index before each. It does no I/O.
struct IndexedLines {
    private let prefix: String
    private let lineBytesMax: Int
    private var partial = ByteBuffer()

    /// - Parameter lineBytesMax: the length at which a line without an end is cut.
    init(index: Int, lineBytesMax: Int) {
        self.prefix = "\(index) "
        self.lineBytesMax = lineBytesMax
    }

    /// Returns the lines that a chunk completes.
    mutating func receive(_ chunk: ByteBuffer) -> ByteBuffer {
        var rest = chunk.readableBytesView
        var lines = ByteBuffer()
        while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
            self.partial.writeBytes(rest[..<end])
            self.complete(into: &lines)
            rest = rest[(end + 1)...]
        }
        self.partial.writeBytes(rest)
        if self.partial.readableBytes >= self.lineBytesMax { self.complete(into: &lines) }
        return lines
    }

    /// Returns the last line, if it had no end.
    mutating func finish() -> ByteBuffer {
        var lines = ByteBuffer()
        if self.partial.readableBytes > 0 { self.complete(into: &lines) }
        return lines
    }

    private mutating func complete(into lines: inout ByteBuffer) {
        lines.writeString(self.prefix)
        lines.writeImmutableBuffer(self.partial)
        lines.writeString("\n")
        self.partial = ByteBuffer()
    }
}
