internal import Documents

/// Applies the defaults of a schema to a custom resource.
struct SchemaDefaulter {
    /// The bytes of JSON that defaults may still add. A default is repeated for each element of a list, and may hold
    /// lists itself. An object that reaches this limit is far too large to be stored, and is refused for that reason.
    private var bytesLeft = 8 << 20

    /// Sets the defaults of a value and of all that it holds. Doing so twice changes nothing more.
    static func apply(to value: inout JSONValue, _ schema: StructuralSchema) {
        var defaulter = Self()
        defaulter.fill(&value, schema)
    }

    private mutating func fill(_ value: inout JSONValue, _ schema: StructuralSchema) {
        guard self.bytesLeft > 0 else { return }
        switch value {
        case .null, .bool, .integer, .double, .string: return
        case .array(var elements):
            guard let items = schema.items else { return }
            value = .null
            for index in elements.indices {
                if Self.isMissing(elements[index], items), let standard = self.standard(of: items) {
                    elements[index] = standard
                }
                self.fill(&elements[index], items)
            }
            value = .array(elements)
        case .object(var object):
            value = .null
            for (name, property) in schema.properties { self.fill(name, property, in: &object) }
            if case .schema(let additional) = schema.additional {
                for name in object.keys where schema.properties[name] == nil {
                    self.fill(name, additional, in: &object, isNamed: false)
                }
            }
            value = .object(object)
        }
    }

    private mutating func fill(
        _ name: String,
        _ schema: StructuralSchema,
        in object: inout JSONObject,
        isNamed: Bool = true
    ) {
        if Self.isMissing(object[name], schema), isNamed || object[name] != nil {
            // A null in a field that is not nullable counts as an absent value.
            object[name] = self.standard(of: schema)
        }
        guard var member = object[name] else { return }
        self.fill(&member, schema)
        object[name] = member
    }

    /// The schema's default, counted against the limit.
    private mutating func standard(of schema: StructuralSchema) -> JSONValue? {
        guard self.bytesLeft > 0, let standard = schema.standard else { return nil }
        self.bytesLeft -= standard.encoded.count
        return standard
    }

    private static func isMissing(_ value: JSONValue?, _ schema: StructuralSchema) -> Bool {
        value == nil || (value == .null && !schema.isNullable)
    }
}
