internal import Documents

/// Removes the fields that an object's schema does not declare, and records their paths.
struct SchemaPruner {
    /// The paths of the pruned fields: `spec.items[0].color`.
    private(set) var unknownFields: [String] = []

    /// Prunes a whole object, whose `apiVersion`, `kind` and `metadata` stay.
    mutating func prune(object: inout JSONValue, _ schema: StructuralSchema) {
        if let pruned = self.pruned(object, schema: schema, at: SchemaPlace(), isResource: true) { object = pruned }
        self.unknownFields.sort { $0 < $1 }
    }

    /// Prunes a part of an object.
    mutating func prune(value: inout JSONValue, _ schema: StructuralSchema) {
        if let pruned = self.pruned(value, schema: schema, at: SchemaPlace()) { value = pruned }
    }

    /// - Parameter isKept: true if the value is an element of a list that preserves unknown fields.
    /// - Returns: nil if there is nothing to prune.
    private mutating func pruned(
        _ value: JSONValue,
        schema: StructuralSchema?,
        at place: SchemaPlace,
        isResource: Bool = false,
        isKept: Bool = false
    ) -> JSONValue? {
        let isKept = isKept || schema?.keepsUnknown ?? false
        guard case .object(var object) = value else {
            // A list that preserves unknown fields and has no item schema is left unchanged.
            if isKept, schema?.items == nil { return .none }
            return value.replacingChildren { index, _, element in
                self.pruned(element, schema: schema?.items, at: place.index(index), isKept: isKept)
            }
        }
        let isResource = isResource || schema?.isEmbedded ?? false
        var unknown = TextSet()
        var isChanged = false
        for member in object.members {
            let name = member.key
            if isResource, name == "apiVersion" || name == "kind" || name == "metadata" { continue }
            if let schema, schema.declares(name) || schema.additional != nil {
                guard member.value.isContainer,
                    let pruned = self.pruned(member.value, schema: schema.member(name), at: place.child(name))
                else { continue }
                object[name] = pruned
                isChanged = true
            } else if !isKept {
                self.unknownFields.append(place.child(name).name)
                unknown.insert(name)
                isChanged = true
            }
        }
        guard isChanged else { return .none }
        object.remove(unknown)
        return .some(.object(object))
    }
}
