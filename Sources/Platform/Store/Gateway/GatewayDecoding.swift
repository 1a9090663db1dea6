internal import Core
internal import Documents

/// Reads messages from protobuf's JSON as etcd's gateway does: fields by their own names or in camel case, unknown ones
/// passed over, numbers in quotes or without. Errors have the words of Go's decoder.
enum GatewayDecoding {
    /// Decodes the consecutive JSON messages in a body.
    static func messages(_ body: [UInt8], _ schema: MessageSchema, max: Int = .max) throws(JSONError) -> [Message] {
        var parser = JSONParser(body)
        var messages: [Message] = []
        do throws(JSONError) {
            while messages.count < max, let value = try parser.next() {
                messages.append(try Self.message(value, schema))
            }
        } catch JSONParser.ended {
            throw JSONError(code: .syntax, message: "unexpected EOF")
        }
        return messages
    }

    private static func message(_ json: JSONValue, _ schema: MessageSchema) throws(JSONError) -> Message {
        guard let object = json.object else { throw Self.mismatch(json, "map[string]json.RawMessage") }
        var message = Message(schema)
        for field in schema.fields {
            let name = field.name
            guard let json = object[name] ?? object[Self.camelCase(name)], json != .null else { continue }
            if field.label == .repeated {
                guard let elements = json.array else { throw Self.mismatch(json, "[]json.RawMessage") }
                var values: [Value] = []
                for element in elements { values.append(try Self.value(element, field: field, schema: schema)) }
                message[field.number] = .list(values)
            } else {
                message[field.number] = try Self.value(json, field: field, schema: schema)
            }
        }
        return message
    }

    private static func value(
        _ json: JSONValue,
        field: FieldSchema,
        schema: MessageSchema
    ) throws(JSONError) -> Value {
        switch field.kind {
        case .bool:
            guard let value = json.bool else { throw Self.mismatch(json, "bool") }
            return .bool(value)
        case .int32: return .int(Int64(try Self.integer(json, "int32") as Int32))
        case .int64: return .int(try Self.integer(json, "int64"))
        case .uint32: return .uint(UInt64(try Self.integer(json, "uint32") as UInt32))
        case .uint64: return .uint(try Self.integer(json, "uint64"))
        case .double, .float:
            guard case .double(let value) = json else {
                return .double(Double(try Self.integer(json, "float64") as Int64))
            }
            return .double(value)
        case .string:
            guard let value = json.string else { throw Self.mismatch(json, "string") }
            return .string(value)
        case .bytes: return .bytes(try Self.bytes(json))
        case .message(let schema): return .message(try Self.message(json, schema))
        case .enumeration:
            guard let name = json.string, let enumeration = schema.enumeration(of: field) else {
                return .int(Int64(try Self.integer(json, "int32") as Int32))
            }
            guard let number = enumeration.number(of: name) else {
                throw JSONError(
                    code: .type,
                    message: "unknown value \"\(name)\" for enum \(Self.typeName(enumeration.name))"
                )
            }
            return .int(number)
        }
    }

    private static func bytes(_ json: JSONValue) throws(JSONError) -> [UInt8] {
        guard let text = json.string else { throw Self.mismatch(json, "[]uint8") }
        let decoded = Base64.decode(text)
        guard let bytes = decoded.bytes else {
            throw JSONError(code: .type, message: "illegal base64 data at input byte \(decoded.invalidAt)")
        }
        return bytes
    }

    /// Decodes an integer from a number or a string. Not every JSON library represents numbers beyond 2^53 exactly.
    private static func integer<Number: FixedWidthInteger>(
        _ json: JSONValue,
        _ type: String
    ) throws(JSONError) -> Number {
        var json = json
        if let text = json.string {
            if let number = Number(text) { return number }
            json = try JSONParser.parse(text)
        }
        guard let integer = json.integer, let number = Number(exactly: integer) else {
            throw Self.mismatch(json, type)
        }
        return number
    }

    private static func mismatch(_ json: JSONValue, _ type: String) -> JSONError {
        // Go quotes the number only if the target type is numeric.
        let isNumber = json.kindName == "number" && ["int", "uint", "float"].contains { type.hasPrefix($0) }
        let found = isNumber ? "number \(json.text)" : json.kindName
        return JSONError(code: .type, message: "json: cannot unmarshal \(found) into Go value of type \(type)")
    }

    /// "range_end" → "rangeEnd".
    static func camelCase(_ name: String) -> String {
        let words = name.split(separator: "_")
        return words.dropFirst().reduce(String(words.first ?? "")) { $0 + $1.prefix(1).uppercased() + $1.dropFirst() }
    }

    /// "etcdserverpb.RangeRequest.SortOrder" → "etcdserverpb.RangeRequest_SortOrder".
    private static func typeName(_ name: String) -> String {
        let parts = name.split(separator: ".")
        return parts.prefix(1).joined() + "." + parts.dropFirst().joined(separator: "_")
    }
}
