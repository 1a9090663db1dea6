internal import Documents

/// Removes the fields that an object's schema does not declare, and records their paths.
struct SchemaPruner {
    private static let typeMembers: TextSet = ["apiVersion", "kind", "metadata"]

    /// The paths of the pruned fields: `spec.items[0].color`.
    private(set) var unknownFields: [String] = []

    /// Prunes a whole object, whose `apiVersion`, `kind` and `metadata` stay.
    mutating func prune(object: inout JSONValue, _ schema: StructuralSchema) {
        self.prune(&object, schema: schema, at: "", isResource: true)
        self.unknownFields.sort { $0 < $1 }
    }

    /// Prunes a part of an object.
    mutating func prune(value: inout JSONValue, _ schema: StructuralSchema) {
        self.prune(&value, schema: schema, at: "", isResource: false)
    }

    /// - Parameter isKept: true if the value is an element of a list that preserves unknown fields.
    private mutating func prune(
        _ value: inout JSONValue,
        schema: StructuralSchema?,
        at path: String,
        isResource: Bool,
        isKept: Bool = false
    ) {
        let isKept = isKept || schema?.keepsUnknown ?? false
        switch value {
        case .null, .bool, .integer, .double, .string: return
        case .array(var elements):
            // A list that preserves unknown fields and has no item schema is left unchanged.
            if isKept, schema?.items == nil { return }
            value = .null
            for index in elements.indices {
                self.prune(
                    &elements[index],
                    schema: schema?.items,
                    at: "\(path)[\(index)]",
                    isResource: false,
                    isKept: isKept
                )
            }
            value = .array(elements)
        case .object(var object):
            value = .null
            let isResource = isResource || schema?.isEmbedded ?? false
            var unknown: TextSet = []
            for name in object.keys {
                if isResource, Self.typeMembers.contains(name) { continue }
                let place = path.isEmpty ? name : "\(path).\(name)"
                if let schema, schema.properties[name] != nil || schema.additional != nil {
                    guard var member = object[name] else { continue }
                    self.prune(&member, schema: schema.member(name), at: place, isResource: false)
                    object[name] = member
                } else if !isKept {
                    self.unknownFields.append(place)
                    unknown.insert(name)
                }
            }
            object.remove(unknown)
            value = .object(object)
        }
    }
}
