internal import KubernetesAPI
package import Wire

/// Converts, without loss, between the versions of a kind in which the fields have the same names.
///
/// In `resource.k8s.io` they differ in their nesting: `v1beta1` keeps most of a device in `basic`, and the later
/// versions keep most of a request in `exactly`.
package enum FieldConversion {
    /// The message as `schema` has it.
    package static func convert(_ message: Message, to schema: MessageSchema) -> Message {
        guard message.schema != schema else { return message }
        var result = Message(schema)
        if let basic = schema.field(json: "basic"), let inner = basic.message {
            result[basic.number] = Value.message(Message(inner))
        }
        Self.copy(message, into: &result)
        return result
    }

    private static func copy(_ message: Message, into result: inout Message) {
        for entry in message.setFields {
            guard let field = message.schema.field(number: Int(entry.number)) else { continue }
            Self.set(field, to: entry.value, in: &result)
        }
    }

    private static func set(_ source: FieldSchema, to value: Value, in result: inout Message) {
        let schema = result.schema
        // An inline message has no JSON name, and the same number in all versions.
        let target = if let json = source.json { schema.field(json: json) } else { schema.field(number: source.number) }
        if let target {
            result[target.number] = Self.convert(value, for: target)
        } else if let nest = schema.field(json: "basic") ?? schema.field(json: "exactly"), let type = nest.message {
            result.update(nest.number) { nested in
                var inner = if case .message(let begun)? = nested { begun } else { Message(type) }
                Self.set(source, to: value, in: &inner)
                nested = .message(inner)
            }
        } else if case .message(let nested) = value {
            Self.copy(nested, into: &result)
        }
    }

    private static func convert(_ value: Value, for field: FieldSchema) -> Value {
        switch value {
        case .message(let message): .message(Self.convert(message, to: field.message ?? message.schema))
        case .list(let values): .list(values.map { Self.convert($0, for: field) })
        case .map(let values): .map(values.mapValues { Self.convert($0, for: field) })
        default: value
        }
    }
}
