// The protobuf form of mvccpb.KeyValue, written by hand because each put and each read passes through it.
extension KeyValue {
    private typealias Field = FieldNumber.KeyValue

    /// The size of the protobuf encoding in bytes.
    package var encodedCount: Int {
        Self.size(self.key) + Self.size(self.value) + Self.size(self.createRevision) + Self.size(self.modRevision)
            + Self.size(self.version) + Self.size(self.lease)
    }

    /// Writes the protobuf encoding.
    func encode(into writer: inout RecordWriter) {
        Self.write(Field.key, self.key, to: &writer)
        Self.write(Field.createRevision, self.createRevision, to: &writer)
        Self.write(Field.modRevision, self.modRevision, to: &writer)
        Self.write(Field.version, self.version, to: &writer)
        Self.write(Field.value, self.value, to: &writer)
        Self.write(Field.lease, self.lease, to: &writer)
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
            switch field.number {
            case Field.key where field.hasLength: self.key = Self.content(of: field, in: bytes)
            case Field.createRevision where field.isVarint: self.createRevision = Int64(bitPattern: field.value)
            case Field.modRevision where field.isVarint: self.modRevision = Int64(bitPattern: field.value)
            case Field.version where field.isVarint: self.version = Int64(bitPattern: field.value)
            case Field.value where field.hasLength: self.value = Self.content(of: field, in: bytes)
            case Field.lease where field.isVarint: self.lease = Int64(bitPattern: field.value)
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
            if field.number == Field.value, field.hasLength { return field.content }
        }
        return cursor.isAtEnd ? bytes.count..<bytes.count : nil
    }

    /// Returns the key, which is the first field of the encoding that starts at `offset`; nil if it is missing.
    static func key(encoded bytes: Span<UInt8>, from offset: Int) -> [UInt8]? {
        var cursor = Self.cursor(bytes, from: offset)
        guard let field = cursor.next(in: bytes), field.number == Field.key, field.hasLength else { return nil }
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

    private static func write(_ number: Int, _ field: [UInt8], to writer: inout RecordWriter) {
        guard !field.isEmpty else { return }
        writer.write(UInt8(number << 3 | 2))
        writer.write(varint: UInt64(field.count))
        writer.write(field)
    }

    private static func write(_ number: Int, _ value: Int64, to writer: inout RecordWriter) {
        guard value != 0 else { return }
        writer.write(UInt8(number << 3))
        writer.write(varint: UInt64(bitPattern: value))
    }
}
