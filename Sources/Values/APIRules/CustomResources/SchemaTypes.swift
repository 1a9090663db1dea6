internal import Documents

/// The types of JSON values, by the names that schemas use.
enum SchemaTypes {
    /// A mismatch between a value's type and the type that its schema requires.
    struct Mismatch {
        var found: String
        var wanted: String
        /// The value as it is shown at the end of the message.
        var shown: String
    }

    static func mismatch(_ value: JSONValue, _ schema: StructuralSchema) -> Mismatch? {
        let found = Self.name(of: value)
        if found == schema.type, !schema.isIntOrString { return nil }
        let wanted = schema.isIntOrString ? ["integer", "string"] : schema.type.isEmpty ? [] : [schema.type]
        guard !wanted.isEmpty else { return nil }
        if value == .null, schema.isNullable { return nil }
        if wanted.contains(found) { return nil }
        if found == "integer", wanted.contains("number") { return nil }
        if case .double(let number) = value, wanted.contains("integer"), number == number.rounded() { return nil }
        return Mismatch(found: found, wanted: wanted.joined(separator: ","), shown: ": \(GoSyntax.quoted(found))")
    }

    static func name(of value: JSONValue) -> String {
        switch value {
        case .null: "null"
        case .bool: "boolean"
        case .integer: "integer"
        case .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }
}
