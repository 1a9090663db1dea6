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
        var reader = ProtobufReader(position: offset)
        while reader.position < bytes.count {
            guard let tag = reader.varint(in: bytes) else { return nil }
            switch tag {
            case 0x0A, 0x2A:
                guard let field = reader.bytes(in: bytes) else { return nil }
                if tag == 0x0A { self.key = field } else { self.value = field }
            case 0x10, 0x18, 0x20, 0x30:
                guard let number = reader.varint(in: bytes) else { return nil }
                self.set(tag, Int64(bitPattern: number))
            default:
                return nil
            }
        }
    }

    /// The byte range of the value in the encoding that starts at `offset`; empty if there is no value, nil if the
    /// encoding is malformed.
    static func valuePlace(encoded bytes: Span<UInt8>, from offset: Int) -> Range<Int>? {
        var reader = ProtobufReader(position: offset)
        while reader.position < bytes.count {
            guard let tag = reader.varint(in: bytes) else { return nil }
            switch tag {
            case 0x0A, 0x2A:
                guard let place = reader.place(in: bytes) else { return nil }
                if tag == 0x2A { return place }
            default:
                guard reader.varint(in: bytes) != nil else { return nil }
            }
        }
        return bytes.count..<bytes.count
    }

    /// Returns the key, which is the first field of the encoding that starts at `offset`; nil if it is missing.
    static func key(encoded bytes: Span<UInt8>, from offset: Int) -> [UInt8]? {
        var reader = ProtobufReader(position: offset)
        return reader.varint(in: bytes) == 0x0A ? reader.bytes(in: bytes) : nil
    }

    private mutating func set(_ tag: UInt64, _ number: Int64) {
        switch tag {
        case 0x10: self.createRevision = number
        case 0x18: self.modRevision = number
        case 0x20: self.version = number
        default: self.lease = number
        }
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

/// Reads protobuf fields and checks every length against the remaining bytes.
private struct ProtobufReader {
    var position: Int

    mutating func varint(in bytes: Span<UInt8>) -> UInt64? {
        Varint.read(at: &self.position, end: bytes.count) { bytes[$0] }
    }

    mutating func bytes(in bytes: Span<UInt8>) -> [UInt8]? {
        guard let place = self.place(in: bytes) else { return nil }
        return bytes.extracting(place).withUnsafeBufferPointer { Array($0) }
    }

    /// Skips a length-delimited field and returns the range of its bytes.
    mutating func place(in bytes: Span<UInt8>) -> Range<Int>? {
        guard let length = self.varint(in: bytes), length <= UInt64(bytes.count - self.position) else { return nil }
        let start = self.position
        self.position += Int(length)
        return start..<self.position
    }
}
