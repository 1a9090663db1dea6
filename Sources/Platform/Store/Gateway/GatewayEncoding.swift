internal import Core
internal import Documents

/// Writes messages as protobuf's JSON with their fields' own names: 64-bit integers as strings, bytes in base64, enums
/// by name, and fields with zero values left out.
enum GatewayEncoding {
    static func json(_ message: Message) -> JSONValue {
        var object = JSONObject()
        for entry in message.setFields {
            guard let field = message.schema.field(number: Int(entry.number)) else { continue }
            object[field.name] = Self.json(entry.value, field: field, schema: message.schema)
        }
        return .object(object)
    }

    private static func json(_ value: Value, field: FieldSchema, schema: MessageSchema) -> JSONValue {
        switch (value, field.kind) {
        case (.bool(let value), _): .bool(value)
        case (.int(let value), .enumeration):
            schema.enumeration(of: field)?.name(of: value).map(JSONValue.string) ?? .integer(value)
        case (.int(let value), .int64): .string(String(value))
        case (.int(let value), _): .integer(value)
        case (.uint(let value), .uint32): .integer(Int64(clamping: value))
        case (.uint(let value), _): .string(String(value))
        case (.double(let value), _): .double(value)
        case (.string(let value), _): .string(value)
        case (.bytes(let value), _): .string(Base64.encode(value))
        case (.message(let value), _): Self.json(value)
        case (.list(let values), _): .array(values.map { Self.json($0, field: field, schema: schema) })
        case (.map(let values), _):
            .object(
                JSONObject(
                    values.sorted { $0.key < $1.key }.map {
                        ($0.key, Self.json($0.value, field: field, schema: schema))
                    }
                )
            )
        }
    }
}
