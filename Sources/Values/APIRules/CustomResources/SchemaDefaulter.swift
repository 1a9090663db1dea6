internal import Documents

/// Applies the defaults of a schema to a custom resource.
struct SchemaDefaulter {
    /// The bytes of JSON that defaults may still add. A default is repeated for each element of a list, and may hold
    /// lists itself. An object that reaches this limit is far too large to be stored, and is refused for that reason.
    private var bytesLeft = 8 << 20

    /// Sets the defaults of a value and of all that it holds. Doing so twice changes nothing more.
    static func apply(to value: inout JSONValue, _ schema: StructuralSchema) {
        var defaulter = Self()
        if let filled = defaulter.filled(value, schema) { value = filled }
    }

    /// Returns the value with its defaults; nil if it lacks none.
    private mutating func filled(_ value: JSONValue, _ schema: StructuralSchema) -> JSONValue? {
        guard self.bytesLeft > 0 else { return .none }
        let own = self.withOwnDefaults(value, schema)
        let inner = (own ?? value).replacingChildren { _, name, child in
            guard let schema = name.map({ schema.member($0) }) ?? schema.items else { return .none }
            return self.filled(child, schema)
        }
        if let inner { return .some(inner) }
        return own
    }

    /// Returns the value with the defaults of its missing members or elements; nil if none is missing. A null in a
    /// field that is not nullable counts as missing.
    private mutating func withOwnDefaults(_ value: JSONValue, _ schema: StructuralSchema) -> JSONValue? {
        switch value {
        case .null, .bool, .integer, .double, .string: return .none
        case .array(let elements):
            guard let items = schema.items, !items.isNullable, elements.contains(where: { $0.isNull }) else {
                return .none
            }
            return .some(.array(elements.map { $0.isNull ? self.standard(of: items) ?? .null : $0 }))
        case .object(var object):
            var dropped = TextSet()
            var isChanged = false
            for member in object.members where member.value.isNull {
                guard let inner = schema.member(member.key), !inner.isNullable else { continue }
                if let standard = self.standard(of: inner) {
                    object[member.key] = standard
                } else {
                    dropped.insert(member.key)
                }
                isChanged = true
            }
            for property in schema.defaulted {
                guard case .none = object[property.name] else { continue }
                object[property.name] = self.standard(of: property.schema)
                isChanged = true
            }
            guard isChanged else { return .none }
            object.remove(dropped)
            return .some(.object(object))
        }
    }

    /// The schema's default, counted against the limit.
    private mutating func standard(of schema: StructuralSchema) -> JSONValue? {
        guard self.bytesLeft > 0 else { return .none }
        self.bytesLeft -= schema.standardBytes
        return schema.standard
    }
}
