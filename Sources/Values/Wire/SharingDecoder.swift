internal import Glibc

/// Decodes the items of a list, so that their equal parts are decoded once and share their memory. Most of a pod
/// equals its siblings, and much of it any other pod.
///
/// It remembers the values of recent fields by their bytes. The results are those of `Message.init(_:protobuf:)` with
/// unknown fields kept, to which it leaves everything that is rare or wrong.
package struct SharingDecoder {
    /// A value, and the bytes of the earlier item that it was decoded from.
    private struct Memo {
        var field: FieldSchema
        /// True for a whole list or map; false for a single value.
        var isCollection: Bool
        var item: [UInt8]
        var range: Range<Int>
        var value: Value
    }

    private typealias Record = ProtobufCursor.Field
    private typealias Bytes = UnsafeRawBufferPointer

    private static let memoBits = 10
    /// The size of the items after which all memos are dropped, since each of them holds on to its whole item.
    private static let rememberedBytesMax = 2 << 20
    /// The length up to which a string needs no memory of its own.
    private static let smallStringBytesMax = 15

    /// A hash table in which a new entry replaces the one in its place.
    private var memos: [Memo?] = []
    private var rememberedBytes = 0
    private var item: [UInt8] = []
    /// The fields of the messages under way, so that each gets memory of its exact size.
    private var entries: [Message.Entry] = []

    package init() {}

    /// - Throws: `WireError` when the bytes are not a message of the schema.
    package mutating func decode(_ item: [UInt8], as schema: MessageSchema) throws(WireError) -> Message {
        if self.memos.isEmpty || self.rememberedBytes > Self.rememberedBytesMax {
            self.memos = Array(repeating: nil, count: 1 << Self.memoBits)
            self.rememberedBytes = 0
        }
        self.rememberedBytes += item.count
        self.item = item
        if let message = item.withUnsafeBytes({ self.message(schema, at: 0..<$0.count, of: $0, depth: 1) }) {
            return message
        }
        self.entries.removeAll()
        return try Message(schema, protobuf: item, keepingUnknownFields: true)
    }

    private mutating func message(_ schema: MessageSchema, at range: Range<Int>, of bytes: Bytes, depth: Int)
        -> Message?
    {
        guard depth <= MessageLimits.depthMax / 4 else { return nil }
        let base = self.entries.count
        var cursor = ProtobufCursor(range)
        var previous = 0
        var unknown = [UInt8]()
        while !cursor.isAtEnd {
            let start = cursor.position
            guard let record = cursor.next(from: { bytes[$0] }), record.number < 1 << 29 else { return nil }
            guard let field = schema.field(number: record.number) else {
                unknown += bytes[start..<cursor.position]
                continue
            }
            guard record.number > previous, field.oneof == 0 else { return nil }
            previous = record.number
            if field.label == .singular {
                guard let value = self.value(of: field, in: record, of: bytes, depth: depth) else { return nil }
                let isDropped = Message.isDropped(value, field: field, kind: field.kind)
                guard !isDropped || (previous == 1 && schema.isTime) else { continue }
                self.entries.append(Message.Entry(number: Int32(previous), value: value))
                continue
            }
            var ahead = cursor
            var count = 1
            while ahead.next(from: { bytes[$0] })?.tag == record.tag {
                cursor = ahead
                count += 1
            }
            let run = start..<cursor.position
            let value = self.remembering(field, isCollection: true, at: run, of: bytes) {
                $0.collection(of: field, count: count, at: run, of: bytes, depth: depth)
            }
            guard let value else { return nil }
            self.entries.append(Message.Entry(number: Int32(previous), value: value))
        }
        var message = Message(schema)
        message.reserveCapacity(self.entries.count - base)
        for place in base..<self.entries.count {
            message.append(Int(self.entries[place].number), self.entries[place].value)
        }
        self.entries.removeLast(self.entries.count - base)
        guard !unknown.isEmpty else { return message }
        guard let rest = try? Message(schema, protobuf: unknown, keepingUnknownFields: true) else { return nil }
        for entry in rest.setFields { message[Int(entry.number)] = entry.value }
        return message
    }

    private mutating func collection(
        of field: FieldSchema,
        count: Int,
        at range: Range<Int>,
        of bytes: Bytes,
        depth: Int
    ) -> Value? {
        var cursor = ProtobufCursor(range)
        var list = [Value]()
        var map = TextMap<Value>()
        if field.label == .repeated { list.reserveCapacity(count) }
        while let record = cursor.next(from: { bytes[$0] }) {
            guard field.label == .map else {
                guard let value = self.value(of: field, in: record, of: bytes, depth: depth) else { return nil }
                list.append(value)
                continue
            }
            var inner = ProtobufCursor(record.content)
            guard record.hasLength, let key = inner.next(from: { bytes[$0] }), key.hasLength,
                key.number == FieldNumber.MapEntry.key,
                let entry = inner.next(from: { bytes[$0] }), entry.number == FieldNumber.MapEntry.value, inner.isAtEnd,
                let name = Self.text(at: key.content, of: bytes),
                let value = self.value(of: field, in: entry, of: bytes, depth: depth)
            else { return nil }
            map[name] = value
        }
        return field.label == .map ? .map(map) : .list(list)
    }

    private mutating func value(of field: FieldSchema, in record: Record, of bytes: Bytes, depth: Int) -> Value? {
        let kind = field.kind
        let range = record.content
        switch kind {
        case .bool where record.isVarint && range.count == 1: return .bool(record.value != 0)
        case .int32 where record.isVarint: return .int(Int64(Int32(truncatingIfNeeded: record.value)))
        case .int64 where record.isVarint: return .int(Int64(bitPattern: record.value))
        case .string where record.hasLength && range.count <= Self.smallStringBytesMax:
            return Self.text(at: range, of: bytes).map(Value.string)
        default: guard record.hasLength else { return nil }
        }
        return self.remembering(field, isCollection: false, at: range, of: bytes) { decoder in
            switch kind {
            case .string: Self.text(at: range, of: bytes).map(Value.string)
            case .bytes: .bytes(Array(Bytes(rebasing: bytes[range])))
            case .message(let schema):
                decoder.message(schema, at: range, of: bytes, depth: depth + 1).map(Value.message)
            default: nil
            }
        }
    }

    /// Returns the value that the field last had for the same bytes, or else that of `decode`.
    @inline(__always) private mutating func remembering(
        _ field: FieldSchema,
        isCollection: Bool,
        at range: Range<Int>,
        of bytes: Bytes,
        decode: (inout Self) -> Value?
    ) -> Value? {
        let part = Bytes(rebasing: bytes[range])
        guard let start = part.baseAddress, !part.isEmpty else { return decode(&self) }
        let place = Self.place(of: part, in: field)
        if let memo = self.memos[place], memo.field == field, memo.isCollection == isCollection,
            memo.range.count == part.count,
            memo.item.withUnsafeBytes({ $0.baseAddress.map { memcmp($0 + memo.range.lowerBound, start, part.count) } })
                == 0
        {
            return memo.value
        }
        guard let value = decode(&self) else { return nil }
        self.memos[place] = Memo(field: field, isCollection: isCollection, item: self.item, range: range, value: value)
        return value
    }

    /// The hash need not resist attacks, since a collision only costs the sharing of one value.
    private static func place(of part: Bytes, in field: FieldSchema) -> Int {
        let factor: UInt64 = 0x9E37_79B9_7F4A_7C15
        var hash = UInt64(UInt(bitPattern: field.table))
        var position = 0
        while position < part.count {
            let isWord = position + 8 <= part.count
            let next = isWord ? part.loadUnaligned(fromByteOffset: position, as: UInt64.self) : UInt64(part[position])
            hash = (hash ^ hash >> 32 ^ next) &* factor
            position += isWord ? 8 : 1
        }
        return Int(hash >> (64 - Self.memoBits))
    }

    /// Returns nil unless the bytes are UTF-8 without NUL.
    private static func text(at range: Range<Int>, of bytes: Bytes) -> String? {
        guard !range.isEmpty else { return "" }
        let part = Bytes(rebasing: bytes[range])
        if part.allSatisfy({ Int8(bitPattern: $0) > 0 }) { return String(decoding: part, as: UTF8.self) }
        return part.contains(0) ? nil : String(validating: part, as: UTF8.self)
    }
}
