/// Reads what `ByteWriter` wrote. Throws `.corrupt` if the bytes are truncated or invalid.
struct ByteReader {
    private let bytes: [UInt8]
    private var position: Int

    init(_ bytes: [UInt8], from offset: Int = 0) {
        self.bytes = bytes
        self.position = min(offset, bytes.count)
    }

    var isAtEnd: Bool { self.position == self.bytes.count }

    mutating func byte() throws(MVCCError) -> UInt8 {
        guard self.position < self.bytes.count else { throw Self.broken }
        defer { self.position += 1 }
        return self.bytes[self.position]
    }

    mutating func number() throws(MVCCError) -> Int64 {
        let zigzag = Varint.read(at: &self.position, end: self.bytes.count) { self.bytes[$0] }
        guard let zigzag else { throw Self.broken }
        return Int64(bitPattern: zigzag >> 1) ^ -Int64(bitPattern: zigzag & 1)
    }

    mutating func field() throws(MVCCError) -> [UInt8] {
        let count = try self.count()
        defer { self.position += count }
        return Array(self.bytes[self.position..<self.position + count])
    }

    /// Reads an element count. Each element takes at least one byte, so the count cannot exceed the remaining bytes.
    mutating func count() throws(MVCCError) -> Int {
        let count = try self.number()
        guard count >= 0, count <= Int64(self.bytes.count - self.position) else { throw Self.broken }
        return Int(count)
    }

    static var broken: MVCCError { MVCCError(.corrupt, "a command in the log is broken") }
}
