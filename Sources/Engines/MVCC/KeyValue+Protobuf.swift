// The protobuf form of mvccpb.KeyValue, written by hand because each put and each read passes through it:
//   1 key (bytes)  2 create_revision  3 mod_revision  4 version (varints)  5 value (bytes)  6 lease (varint)
extension KeyValue {
    /// The size of the protobuf encoding in bytes.
    package var encodedCount: Int {
        Self.size(self.key) + Self.size(self.value) + Self.size(self.createRevision) + Self.size(self.modRevision)
            + Self.size(self.version) + Self.size(self.lease)
    }

    /// Writes the protobuf encoding.
    func encode(into writer: inout RecordWriter) {
        Self.write(0x0A, self.key, to: &writer)
        Self.write(0x10, self.createRevision, to: &writer)
        Self.write(0x18, self.modRevision, to: &writer)
        Self.write(0x20, self.version, to: &writer)
        Self.write(0x2A, self.value, to: &writer)
        Self.write(0x30, self.lease, to: &writer)
    }

    /// The protobuf encoding.
    package func encoded() -> [UInt8] {
        RecordWriter.bytes(self.encodedCount) { self.encode(into: &$0) }
    }

    /// Reads the encoding that starts at `offset`; nil if it is broken.
    package init?(encoded bytes: Span<UInt8>, from offset: Int = 0) {
        self.init(key: [], modRevision: 0)
        var cursor = Self.cursor(bytes, from: offset)
        while let field = cursor.next(in: bytes) {
            switch field.tag {
            case 0x0A: self.key = Self.content(of: field, in: bytes)
            case 0x10: self.createRevision = Int64(bitPattern: field.value)
            case 0x18: self.modRevision = Int64(bitPattern: field.value)
            case 0x20: self.version = Int64(bitPattern: field.value)
            case 0x2A: self.value = Self.content(of: field, in: bytes)
            case 0x30: self.lease = Int64(bitPattern: field.value)
            default: return nil
            }
        }
        guard cursor.isAtEnd else { return nil }
    }

    /// The byte range of the value in the encoding that starts at `offset`; empty if there is no value, nil if the
    /// encoding is malformed.
    static func valuePlace(encoded bytes: Span<UInt8>, from offset: Int) -> Range<Int>? {
        var cursor = Self.cursor(bytes, from: offset)
        while let field = cursor.next(in: bytes) {
            if field.tag == 0x2A { return field.content }
        }
        return cursor.isAtEnd ? bytes.count..<bytes.count : nil
    }

    /// Returns the key, which is the first field of the encoding that starts at `offset`; nil if it is missing.
    static func key(encoded bytes: Span<UInt8>, from offset: Int) -> [UInt8]? {
        var cursor = Self.cursor(bytes, from: offset)
        guard let field = cursor.next(in: bytes), field.tag == 0x0A else { return nil }
        return Self.content(of: field, in: bytes)
    }

    private static func cursor(_ bytes: Span<UInt8>, from offset: Int) -> ProtobufCursor {
        ProtobufCursor(min(offset, bytes.count)..<bytes.count)
    }

    private static func content(of field: ProtobufCursor.Field, in bytes: Span<UInt8>) -> [UInt8] {
        bytes.extracting(field.content).withUnsafeBufferPointer { Array($0) }
    }

    private static func size(_ field: [UInt8]) -> Int {
        field.isEmpty ? 0 : 1 + Varint.size(of: UInt64(field.count)) + field.count
    }

    private static func size(_ number: Int64) -> Int {
        number == 0 ? 0 : 1 + Varint.size(of: UInt64(bitPattern: number))
    }

    private static func write(_ tag: UInt8, _ field: [UInt8], to writer: inout RecordWriter) {
        guard !field.isEmpty else { return }
        writer.write(tag)
        writer.write(varint: UInt64(field.count))
        writer.write(field)
    }

    private static func write(_ tag: UInt8, _ number: Int64, to writer: inout RecordWriter) {
        guard number != 0 else { return }
        writer.write(tag)
        writer.write(varint: UInt64(bitPattern: number))
    }
}
