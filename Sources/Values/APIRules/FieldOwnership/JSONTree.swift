package import Documents

/// A JSON value with its schema, for the field ownership algorithms.
package struct JSONTree<Schema: OwnershipSchema>: OwnershipTree {
    package let value: JSONValue
    package let schema: Schema

    package init(_ value: JSONValue, _ schema: Schema) {
        self.value = value
        self.schema = schema
    }

    package var structure: FieldStructure { self.schema.structure(of: self.value) }

    package func isEqual(to other: JSONTree<Schema>) -> Bool {
        self.value.hasSameContent(as: other.value)
    }

    /// The object's members, except for those that the schema does not declare.
    package var members: [OwnershipMember<JSONTree<Schema>>] {
        guard case .object(let object) = self.value else { return [] }
        return object.membersByName.compactMap { member in
            self.schema.member(member.key).map {
                OwnershipMember(name: member.key, value: JSONTree(member.value, $0))
            }
        }
    }

    package func member(_ name: String) -> JSONTree<Schema>? {
        guard let value = self.value[name], let schema = self.schema.member(name) else { return nil }
        return JSONTree(value, schema)
    }

    package var elements: [JSONTree<Schema>] {
        guard case .array(let values) = self.value, let schema = self.schema.element else { return [] }
        return values.map { JSONTree($0, schema) }
    }

    package var scalar: JSONValue? {
        switch self.value {
        case .null, .array, .object: nil
        case .bool, .integer, .double, .string: self.value
        }
    }

    package func keyDefault(_ name: String) -> JSONValue? { self.schema.keyDefault(name) }
}

extension JSONValue {
    /// Equality by which 1 equals 1.0.
    func hasSameContent(as other: JSONValue) -> Bool {
        switch (self, other) {
        case (.integer(let left), .double(let right)), (.double(let right), .integer(let left)): Double(left) == right
        case (.array(let left), .array(let right)):
            left.count == right.count && zip(left, right).allSatisfy { $0.hasSameContent(as: $1) }
        case (.object(let left), .object(let right)):
            left.sharesStorage(with: right)
                || (left.count == right.count
                    && left.allSatisfy { member in
                        right[member.key].map { member.value.hasSameContent(as: $0) } ?? false
                    })
        default: self == other
        }
    }
}
