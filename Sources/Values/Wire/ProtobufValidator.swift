/// Validates protobuf bytes before libprotobuf-c sees them, in one pass.
///
/// libprotobuf-c 1.4 recurses without a limit, truncates strings at a NUL and does not check UTF-8, so input that it
/// would misread is rejected or noted here.
struct ProtobufValidator {
    let bytes: UnsafeBufferPointer<UInt8>
    /// The byte that means NUL in strings: itself, or its stand-in if libprotobuf-c has just packed the bytes.
    private let nul: UInt8
    /// The strings that contain that byte.
    private(set) var stringsWithNUL: [Range<Int>] = []

    init(bytes: UnsafeBufferPointer<UInt8>, nul: UInt8 = 0) {
        self.bytes = bytes
        self.nul = nul
    }

    /// - Throws: `WireError` naming the message type and the field.
    mutating func validate(_ schema: MessageSchema) throws(WireError) {
        try self.message(schema, at: self.bytes.indices, depth: 1)
    }

    private mutating func message(_ schema: MessageSchema, at range: Range<Int>, depth: Int) throws(WireError) {
        guard depth <= MessageLimits.depthMax else {
            throw WireError(code: .tooDeep, message: "\(schema.name): nested deeper than \(MessageLimits.depthMax)")
        }
        var cursor = ProtobufCursor(range)
        while let found = cursor.next(in: self.bytes) {
            guard let field = try Self.field(found.number, of: schema) else { continue }
            if found.hasLength, field.label == .map {
                try self.mapEntry(field, schema: schema, at: found.content, depth: depth)
            } else if found.hasLength {
                try self.value(field, schema: schema, at: found.content, depth: depth)
            } else if Self.needsLength(field) {
                throw WireError(code: .malformed, message: "\(schema.name).\(field.name): wire type \(found.wireType)")
            }
        }
        if !cursor.isAtEnd { try self.refuse(cursor.position..<range.upperBound, of: schema) }
    }

    /// Returns the field of a number; nil if the schema does not know it.
    private static func field(_ number: Int, of schema: MessageSchema) throws(WireError) -> FieldSchema? {
        guard number != 0, number < 1 << 29 else {
            throw WireError(code: .malformed, message: "\(schema.name): field number \(number)")
        }
        return schema.index(ofField: UInt32(number)).map { schema.fields[$0] }
    }

    private static func needsLength(_ field: FieldSchema) -> Bool {
        switch field.kind {
        case .string, .bytes, .message: true
        default: field.label == .map
        }
    }

    private mutating func value(_ field: FieldSchema, schema: MessageSchema, at range: Range<Int>, depth: Int)
        throws(WireError)
    {
        switch field.kind {
        case .message(let inner): try self.message(inner, at: range, depth: depth + 1)
        case .string: try self.string(schema, field: field, at: range)
        default: break
        }
    }

    private mutating func mapEntry(_ field: FieldSchema, schema: MessageSchema, at range: Range<Int>, depth: Int)
        throws(WireError)
    {
        var cursor = ProtobufCursor(range)
        while let part = cursor.next(in: self.bytes) {
            guard part.hasLength || (part.isVarint && part.number == FieldNumber.MapEntry.value) else {
                throw WireError(code: .malformed, message: "\(schema.name).\(field.name): map entry")
            }
            if part.number == FieldNumber.MapEntry.key {
                try self.string(schema, field: field, isKey: true, at: part.content)
            } else if part.number == FieldNumber.MapEntry.value, part.hasLength {
                try self.value(field, schema: schema, at: part.content, depth: depth)
            }
        }
        if !cursor.isAtEnd { try self.refuse(cursor.position..<range.upperBound, of: schema, in: field) }
    }

    private mutating func string(_ schema: MessageSchema, field: FieldSchema, isKey: Bool = false, at range: Range<Int>)
        throws(WireError)
    {
        let text = UnsafeBufferPointer(rebasing: self.bytes[range])
        var isASCII: UInt8 = 0
        var hasNUL = false
        let nul = self.nul
        for byte in text {
            isASCII |= byte
            if byte == nul { hasNUL = true }
        }
        let isUTF8 = isASCII < 0x80 || nul != 0 || String(validating: text, as: UTF8.self) != nil
        guard isUTF8, !hasNUL || (!isKey && field.allowsNUL) else {
            let rule = isUTF8 ? "must not contain the character NUL" : "must be UTF-8"
            throw WireError(code: .invalidString, message: "\(schema.name).\(field.name): a string \(rule)")
        }
        if hasNUL { self.stringsWithNUL.append(range) }
    }

    /// Throws the reason why the rest of a message, or of an entry of `map`, does not begin with a field.
    private func refuse(_ rest: Range<Int>, of schema: MessageSchema, in map: FieldSchema? = nil) throws(WireError) {
        var position = rest.lowerBound
        guard let tag = Varint.read(at: &position, end: rest.upperBound, from: { self.bytes[$0] }) else {
            throw WireError(code: .truncated, message: "\(schema.name): a number runs past the end")
        }
        let field = map == nil ? try Self.field(Int(tag >> 3), of: schema) : map
        guard [0, 1, 2, 5].contains(tag & 7) else {
            throw WireError(code: .malformed, message: "\(schema.name): wire type \(tag & 7)")
        }
        throw WireError(code: .truncated, message: "\(schema.name)\(field.map { "." + $0.name } ?? ""): truncated")
    }
}
