/// Walks over the fields of a protobuf message without decoding them, and checks each length against the message's end.
///
/// It keeps only offsets, so each step is passed the bytes, and a copy of the cursor can look ahead.
@usableFromInline package struct ProtobufCursor {
    /// One occurrence of a field.
    @usableFromInline package struct Field {
        /// The field's number, followed by three bits for its wire type.
        @usableFromInline package let tag: UInt64
        /// The bytes after the tag and the length; for a number, its encoding.
        @usableFromInline package let content: Range<Int>
        /// The value of a varint; zero for other wire types.
        @usableFromInline package let value: UInt64

        @inlinable init(tag: UInt64, content: Range<Int>, value: UInt64) {
            self.tag = tag
            self.content = content
            self.value = value
        }

        @inlinable package var number: Int { Int(truncatingIfNeeded: self.tag >> 3) }
        @inlinable package var wireType: UInt8 { UInt8(truncatingIfNeeded: self.tag & 7) }
        @inlinable package var isVarint: Bool { self.wireType == 0 }
        /// True for the wire type of strings, bytes, messages and packed lists.
        @inlinable package var hasLength: Bool { self.wireType == 2 }
    }

    /// The offset of the next field. It stays at the start of a malformed one.
    @usableFromInline package var position: Int
    @usableFromInline let end: Int

    /// - Parameter range: the byte range of the message.
    @inlinable package init(_ range: Range<Int>) {
        self.position = range.lowerBound
        self.end = range.upperBound
    }

    /// True if all fields were read. If it is false after `next` has returned nil, the bytes are malformed.
    @inlinable package var isAtEnd: Bool { self.position == self.end }

    /// Returns the next field; nil at the end, and where the bytes are no field. Groups count as malformed.
    @inlinable @inline(__always) package mutating func next(in bytes: Span<UInt8>) -> Field? {
        self.next { bytes[$0] }
    }

    /// Returns the next field, as for a span.
    @inlinable @inline(__always) package mutating func next(in bytes: UnsafeBufferPointer<UInt8>) -> Field? {
        self.next { bytes[$0] }
    }

    /// Returns the next field, as for a span. `byte` gives the byte at an offset within the message.
    @inlinable @inline(__always) package mutating func next(from byte: (Int) -> UInt8) -> Field? {
        var start = self.position
        guard let tag = Varint.read(at: &start, end: self.end, from: byte) else { return nil }
        let length: UInt64
        switch tag & 7 {
        case 0:
            var stop = start
            guard let value = Varint.read(at: &stop, end: self.end, from: byte) else { return nil }
            self.position = stop
            return Field(tag: tag, content: start..<stop, value: value)
        case 1: length = 8
        case 2:
            guard let prefix = Varint.read(at: &start, end: self.end, from: byte) else { return nil }
            length = prefix
        case 5: length = 4
        default: return nil
        }
        guard length <= UInt64(truncatingIfNeeded: self.end - start) else { return nil }
        self.position = start + Int(truncatingIfNeeded: length)
        return Field(tag: tag, content: start..<self.position, value: 0)
    }
}
