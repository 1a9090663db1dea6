internal import Documents

/// Validates a configuration against its schema, because fields that do not match can be neither merged nor owned.
struct FieldValidation {
    /// The errors, each with its path: `.spec.replicas: expected numeric (int or float), got string`.
    private(set) var errors: [String] = []
    private var path: [FieldPathElement] = []

    /// The errors as one text, in the words of structured-merge-diff; nil where there are none.
    static func text<Schema: OwnershipSchema>(of tree: JSONTree<Schema>) -> String? {
        var validation = FieldValidation()
        validation.check(tree.value, schema: tree.schema)
        guard validation.errors.count > 1 else { return validation.errors.first }
        return (["errors:"] + validation.errors.map { "  " + $0 }).joined(separator: "\n")
    }

    private mutating func fail(_ message: String) {
        let path = self.path.map(\.description).joined()
        self.errors.append(path.isEmpty ? message : "\(path): \(message)")
    }

    private mutating func check<Schema: OwnershipSchema>(_ value: JSONValue, schema: Schema) {
        guard !value.isNull else { return }
        switch schema.structure(of: value) {
        case .members, .free, .whole(.object): self.checkMembers(of: value, schema)
        case .set, .keyed, .whole(.list): self.checkElements(of: value, schema)
        case .whole(.number):
            switch value {
            case .integer, .double: break
            default: self.fail("expected numeric (int or float), got \(value.goTypeName)")
            }
        case .whole(.string):
            guard value.string == nil else { return }
            self.fail("expected string, got &value.valueUnstructured{Value:\(value.goSyntax)}")
        case .whole(.bool):
            if value.bool == nil { self.fail("expected boolean, got &{\(value.goText)}") }
        case .whole(.any): break
        }
    }

    private mutating func checkMembers<Schema: OwnershipSchema>(
        of value: JSONValue,
        _ schema: Schema
    ) {
        guard case .object(let object) = value else {
            return self.fail("expected map, got &{\(value.goText)}")
        }
        for member in object.membersByName {
            self.path.append(.member(member.key))
            defer { self.path.removeLast() }
            guard let rules = schema.member(member.key) else {
                // As in Kubernetes, the remaining members are not checked.
                return self.fail("field not declared in schema")
            }
            self.check(member.value, schema: rules)
        }
    }

    private mutating func checkElements<Schema: OwnershipSchema>(
        of value: JSONValue,
        _ schema: Schema
    ) {
        guard case .array(let elements) = value else {
            return self.fail("expected list, got &{\(value.goText)}")
        }
        guard let rules = schema.element else { return }
        let list = JSONTree(value, schema)
        let structure = schema.structure
        let steps = list.steps(to: list.elements)
        var seen = Set<FieldPathElement>(minimumCapacity: elements.count)
        for (index, element) in elements.enumerated() {
            let step: FieldPathElement
            if case .whole = structure {
                step = .index(index)
            } else {
                guard let found = steps?[index] ?? list.steps(to: [JSONTree(element, rules)])?.first else {
                    return self.fail("element \(index): \(Self.reason(element, list))")
                }
                step = found
                if !seen.insert(step).inserted { self.fail("duplicate entries for key \(step)") }
            }
            self.path.append(step)
            self.check(element, schema: rules)
            self.path.removeLast()
        }
    }

    /// The reason why a list element has no usable key.
    private static func reason<Schema: OwnershipSchema>(_ element: JSONValue, _ list: JSONTree<Schema>) -> String {
        guard case .keyed(let names) = list.structure else {
            switch element {
            case .object: return "associative list without keys has an element that's a map type"
            case .array: return "not supported: associative list with lists as elements"
            case .null, .bool, .integer, .double, .string:
                return "associative list without keys has an element that's an explicit null"
            }
        }
        guard case .object = element else {
            let kind = element.isNull ? "a null element" : "non-map elements"
            return "associative list with keys may not have \(kind)"
        }
        let keys = names.map(GoSyntax.quoted).joined(separator: " ")
        return "associative list with keys has an element that omits all key fields [\(keys)] "
            + "(and doesn't have default values for any key fields)"
    }
}
