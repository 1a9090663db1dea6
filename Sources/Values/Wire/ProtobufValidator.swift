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
        try self.message(schema, start: self.bytes.startIndex, end: self.bytes.endIndex, depth: 1)
    }

    private mutating func message(
        _ schema: MessageSchema,
        start: Int,
        end: Int,
        depth: Int
    ) throws(WireError) {
        guard depth <= MessageLimits.depthMax else {
            throw WireError(code: .tooDeep, message: "\(schema.name): nested deeper than \(MessageLimits.depthMax)")
        }
        var position = start
        while position < end {
            let tag = try self.varint(&position, end: end, schema: schema)
            let number = UInt32(truncatingIfNeeded: tag >> 3)
            guard number != 0, tag >> 3 < 1 << 29 else {
                throw WireError(code: .malformed, message: "\(schema.name): field number \(tag >> 3)")
            }
            let field = schema.index(ofField: number).map { schema.fields[$0] }
            try self.value(UInt8(tag & 7), field: field, schema: schema, position: &position, end: end, depth: depth)
        }
    }

    private mutating func value(
        _ wireType: UInt8,
        field: FieldSchema?,
        schema: MessageSchema,
        position: inout Int,
        end: Int,
        depth: Int
    ) throws(WireError) {
        switch wireType {
        case 0: _ = try self.varint(&position, end: end, schema: schema)
        case 1: position += 8
        case 5: position += 4
        case 2:
            let length = try self.varint(&position, end: end, schema: schema)
            guard length <= UInt64(end - position) else { throw self.truncated(schema, field) }
            let stop = position + Int(length)
            if let field { try self.contents(field, schema: schema, start: position, end: stop, depth: depth) }
            position = stop
        default:
            throw WireError(code: .malformed, message: "\(schema.name): wire type \(wireType)")
        }
        guard position <= end else { throw self.truncated(schema, field) }
        guard let field, wireType != 2 else { return }
        switch field.kind {
        case .string, .bytes, .message:
            throw WireError(code: .malformed, message: "\(schema.name).\(field.name): wire type \(wireType)")
        default: break
        }
        if field.label == .map {
            throw WireError(code: .malformed, message: "\(schema.name).\(field.name): wire type \(wireType)")
        }
    }

    private mutating func contents(
        _ field: FieldSchema,
        schema: MessageSchema,
        start: Int,
        end: Int,
        depth: Int
    ) throws(WireError) {
        if field.label == .map { return try self.mapEntry(field, schema: schema, start: start, end: end, depth: depth) }
        switch field.kind {
        case .message(let inner): try self.message(inner, start: start, end: end, depth: depth + 1)
        case .string: try self.string(schema, field: field, start: start, end: end)
        default: break
        }
    }

    private mutating func mapEntry(
        _ field: FieldSchema,
        schema: MessageSchema,
        start: Int,
        end: Int,
        depth: Int
    ) throws(WireError) {
        var position = start
        while position < end {
            let tag = try self.varint(&position, end: end, schema: schema)
            guard tag & 7 == 2 else {
                guard tag & 7 == 0, tag >> 3 == 2 else {
                    throw WireError(code: .malformed, message: "\(schema.name).\(field.name): map entry")
                }
                _ = try self.varint(&position, end: end, schema: schema)
                continue
            }
            let length = try self.varint(&position, end: end, schema: schema)
            guard length <= UInt64(end - position) else { throw self.truncated(schema, field) }
            let stop = position + Int(length)
            if tag >> 3 == 1 {
                try self.string(schema, field: field, isKey: true, start: position, end: stop)
            } else if tag >> 3 == 2 {
                switch field.kind {
                case .message(let inner): try self.message(inner, start: position, end: stop, depth: depth + 1)
                case .string: try self.string(schema, field: field, start: position, end: stop)
                default: break
                }
            }
            position = stop
        }
    }

    private mutating func string(
        _ schema: MessageSchema,
        field: FieldSchema,
        isKey: Bool = false,
        start: Int,
        end: Int
    ) throws(WireError) {
        let text = UnsafeBufferPointer(rebasing: self.bytes[start..<end])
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
        if hasNUL { self.stringsWithNUL.append(start..<end) }
    }

    private func varint(_ position: inout Int, end: Int, schema: MessageSchema) throws(WireError) -> UInt64 {
        if let number = Varint.read(at: &position, end: end, from: { self.bytes[$0] }) { return number }
        throw WireError(code: .truncated, message: "\(schema.name): a number runs past the end")
    }

    private func truncated(_ schema: MessageSchema, _ field: FieldSchema?) -> WireError {
        WireError(code: .truncated, message: "\(schema.name)\(field.map { "." + $0.name } ?? ""): truncated")
    }
}
