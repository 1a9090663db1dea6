internal import NIOCore

/// Cuts the body of a response into lines.
struct BodyLines {
    /// The maximum size of a line, which is larger than any object.
    private static let lineBytesMax = 64 << 20

    private let body: APIBody
    private var buffer = ByteBuffer()
    private var hasEnded = false

    init(_ body: APIBody) {
        self.body = body
    }

    /// Returns the next line without its newline, which the last one may lack; nil at the end.
    mutating func next() async throws -> [UInt8]? {
        var searched = 0
        while !self.hasEnded {
            if let length = self.buffer.withUnsafeReadableBytes({ $0[searched...].firstIndex(of: UInt8(ascii: "\n")) })
            {
                defer { self.buffer.moveReaderIndex(forwardBy: 1) }
                return self.buffer.readBytes(length: length)
            }
            searched = self.buffer.readableBytes
            guard searched <= Self.lineBytesMax else {
                throw ClientError(.malformedResponse, "read a line of more than \(Self.lineBytesMax) bytes")
            }
            self.buffer.discardReadBytes()
            if let chunk = try await self.body.next() {
                self.buffer.writeImmutableBuffer(chunk)
            } else {
                self.hasEnded = true
            }
        }
        return searched == 0 ? nil : self.buffer.readBytes(length: searched)
    }
}
