internal import CEL
internal import Documents

/// The types of custom resources' values in expressions.
enum RuleTypes {
    /// Returns a value's type; nil if expressions cannot see the value, because its schema does not give a type.
    /// - Parameter name: the name that the type has if it is a record.
    static func type(_ schema: StructuralSchema, named name: String, isResource: Bool = false) -> CELType? {
        if schema.isIntOrString { return .dyn }
        switch schema.type {
        case "boolean": return .bool
        case "integer": return .int
        case "number": return .double
        case "array": return schema.items.flatMap { Self.type($0, named: "\(name).@idx") }.map { .list($0) }
        case "object": return Self.object(schema, named: name, isResource: isResource || schema.isEmbedded)
        case "string":
            switch schema.rules.format {
            case "date", "date-time": return .timestamp
            case "duration": return .duration
            case "byte": return .bytes
            default: return .string
            }
        default: return nil
        }
    }

    private static func object(_ schema: StructuralSchema, named name: String, isResource: Bool) -> CELType? {
        if case .schema(let values) = schema.additional {
            return Self.type(values, named: "\(name).@elem").map { .map(.string, $0) }
        }
        // Expressions can access only declared properties, even if the object preserves unknown fields.
        return .object(
            CELObjectType(name) { field in
                let name = "\(name).\(field)"
                if isResource, let property = Self.resourceProperties(schema)[field] {
                    return Self.type(property, named: name)
                }
                return schema.properties.first { CELFieldName.spellings($0.key).contains(field) }
                    .flatMap { Self.type($0.value, named: name) }
            }
        )
    }

    /// The schemas that take the place of a resource's own `apiVersion`, `kind` and `metadata`; none if it declares all
    /// that expressions can see of them.
    static func resourceProperties(_ schema: StructuralSchema) -> [String: StructuralSchema] {
        let metadata = schema.properties["metadata"]?.properties
        let texts = [
            schema.properties["apiVersion"], schema.properties["kind"], metadata?["name"], metadata?["generateName"],
        ]
        if texts.allSatisfy({ $0?.type == "string" }) { return [:] }
        func bounded(_ field: String, to length: Int64) -> JSONValue {
            ["type": "string", "maxLength": .integer(min(metadata?[field]?.rules.maxLength ?? length, length))]
        }
        // A generated name is at least one character longer than its prefix.
        let names: JSONValue = [
            "name": bounded("name", to: Self.nameLengthMax),
            "generateName": bounded("generateName", to: Self.nameLengthMax - 1),
        ]
        let visible = StructuralSchema(["type": "object", "properties": names])
        return ["apiVersion": Self.text, "kind": Self.text, "metadata": visible]
    }

    private static let text = StructuralSchema(["type": "string"])
    private static let nameLengthMax: Int64 = 253
}
