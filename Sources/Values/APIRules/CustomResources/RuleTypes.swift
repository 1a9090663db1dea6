internal import CEL

extension CELType {
    /// The CEL type of a value in a custom resource.
    init(_ schema: StructuralSchema, isResource: Bool = false) {
        self = RuleTypes.type(schema, isResource: isResource || schema.isEmbedded)
    }
}

/// The types of custom resources' values in expressions.
enum RuleTypes {
    static func type(_ schema: StructuralSchema, isResource: Bool) -> CELType {
        if schema.isIntOrString { return .dyn }
        switch schema.type {
        case "boolean": return .bool
        case "integer": return .int
        case "number": return .double
        case "array": return .list(schema.items.map { CELType($0) } ?? .dyn)
        case "object": return Self.object(schema, isResource: isResource)
        case "string":
            switch schema.rules.format {
            case "date", "date-time": return .timestamp
            case "duration": return .duration
            case "byte": return .bytes
            default: return .string
            }
        default: return .dyn
        }
    }

    private static func object(_ schema: StructuralSchema, isResource: Bool) -> CELType {
        switch schema.additional {
        case .schema(let values): return .map(.string, CELType(values))
        case .any: return .map(.string, .dyn)
        case nil: break
        }
        // Expressions can access only declared properties, even if the object preserves unknown fields.
        let identity = ObjectIdentifier(schema)
        return .object(
            CELObjectType("object.\(identity.hashValue)") { name in
                if isResource {
                    switch name {
                    case "apiVersion", "kind": return .string
                    case "metadata": return .object(Self.metadata)
                    default: break
                    }
                }
                return schema.properties.first { CELFieldName.spellings($0.key).contains(name) }.map {
                    CELType($0.value)
                }
            }
        )
    }

    /// The metadata fields that are visible to CEL expressions.
    private static let metadata = CELObjectType("object.metadata", ["name": .string, "generateName": .string])
}
