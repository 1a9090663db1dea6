/// Walks over the fields of a protobuf message without decoding them. It keeps only offsets, so each step is passed the
/// bytes.
struct FieldScanner {
    /// A field's number and the byte range of its content, or of its value for varints and fixed-width numbers.
    struct Field: Hashable {
        var number: Int
        var content: Range<Int>
    }

    private var position: Int
    private let end: Int
    private var isBroken = false

    /// - Parameter range: the byte range of the message.
    init(_ range: Range<Int>) {
        self.position = range.lowerBound
        self.end = range.upperBound
    }

    /// True if all fields were read. If it is false after `next()` returned nil, the bytes are malformed.
    var isAtEnd: Bool { !self.isBroken && self.position == self.end }

    /// The next field; nil at the end, and where the bytes are no field.
    mutating func next(in bytes: Span<UInt8>) -> Field? {
        guard !self.isBroken, self.position < self.end else { return nil }
        guard let tag = self.varint(in: bytes), let content = self.content(wireType: UInt8(tag & 7), in: bytes) else {
            self.isBroken = true
            return nil
        }
        self.position = content.upperBound
        return Field(number: Int(truncatingIfNeeded: tag >> 3), content: content)
    }

    private mutating func content(wireType: UInt8, in bytes: Span<UInt8>) -> Range<Int>? {
        switch wireType {
        case 0:
            let start = self.position
            return self.varint(in: bytes).map { _ in start..<self.position }
        case 1: return self.take(8)
        case 2: return self.varint(in: bytes).flatMap { self.take($0) }
        case 5: return self.take(4)
        default: return nil
        }
    }

    private func take(_ count: UInt64) -> Range<Int>? {
        guard count <= UInt64(self.end - self.position) else { return nil }
        return self.position..<self.position + Int(count)
    }

    private mutating func varint(in bytes: Span<UInt8>) -> UInt64? {
        Varint.read(at: &self.position, end: self.end) { bytes[$0] }
    }
}
