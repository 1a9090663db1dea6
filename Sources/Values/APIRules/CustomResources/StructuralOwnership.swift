package import Documents
internal import KubernetesAPI
package import Wire

/// The ownership rules of a custom resource, read from its schema.
package struct StructuralOwnership: OwnershipSchema {
    private enum Place {
        /// An object with `apiVersion`, `kind` and `metadata`.
        case resource(StructuralSchema)
        case value(StructuralSchema)
        /// A value with a built-in message schema: the metadata.
        case declared(MessageOwnership)
        case text
        /// A value without a schema.
        case free
    }

    private let place: Place
    /// True below a schema with `x-kubernetes-preserve-unknown-fields`: apply takes unknown fields at any depth there,
    /// and leaves it to pruning which of them stay.
    private var takesUnknown = false

    /// The rules of a whole object.
    package init(_ schema: StructuralSchema) {
        self.place = .resource(schema)
    }

    private init(_ place: Place) {
        self.place = place
    }

    private func child(_ schema: StructuralSchema, of parent: StructuralSchema) -> Self {
        var child = Self(schema.isEmbedded ? .resource(schema) : .value(schema))
        child.takesUnknown = self.takesUnknown || parent.keepsUnknown
        return child
    }

    package var structure: FieldStructure {
        switch self.place {
        case .resource: .members
        case .declared(let rules): rules.structure
        case .text: .whole(.string)
        case .free: .free
        case .value(let schema): Self.structure(schema)
        }
    }

    private static func structure(_ schema: StructuralSchema) -> FieldStructure {
        switch schema.type {
        case "object": return schema.mapType == "atomic" ? .whole(.object) : .members
        case "array":
            switch schema.listType {
            case "map": return .keyed(schema.listMapKeys.sorted())
            case "set": return .set
            default: return .whole(.list)
            }
        case "string": return .whole(.string)
        case "boolean": return .whole(.bool)
        case "integer", "number": return .whole(.number)
        default: return schema.keepsUnknown ? .free : .whole(.any)
        }
    }

    package func member(_ name: String) -> StructuralOwnership? {
        switch self.place {
        case .resource(let schema):
            switch name {
            case "apiVersion", "kind": return Self(.text)
            case "metadata": return Self(.declared(MessageOwnership(MetaV1.ObjectMeta.schema)))
            default: return self.member(name, of: schema)
            }
        case .value(let schema): return self.member(name, of: schema)
        case .declared(let rules): return rules.member(name).map { Self(.declared($0)) }
        case .free: return self
        case .text: return nil
        }
    }

    private func member(_ name: String, of schema: StructuralSchema) -> StructuralOwnership? {
        if let member = schema.member(name) { return self.child(member, of: schema) }
        let isOpen = self.takesUnknown || schema.keepsUnknown || schema.additional != nil
        if case .value = self.place, schema.properties.isEmpty { return Self(.free) }
        return isOpen ? Self(.free) : nil
    }

    package func declares(_ name: String) -> Bool {
        switch self.place {
        case .resource(let schema):
            ["apiVersion", "kind", "metadata"].contains(name) || schema.declares(name)
        case .value(let schema): schema.declares(name)
        case .declared(let rules): rules.declares(name)
        case .text, .free: false
        }
    }

    package var element: StructuralOwnership? {
        switch self.place {
        case .value(let schema): schema.items.map { self.child($0, of: schema) } ?? Self(.free)
        case .declared(let rules): rules.element.map { Self(.declared($0)) }
        case .resource, .text, .free: nil
        }
    }

    package func keyDefault(_ name: String) -> JSONValue? {
        switch self.place {
        case .value(let schema): schema.items?.properties[name]?.standard
        case .declared(let rules): rules.keyDefault(name)
        case .resource, .text, .free: nil
        }
    }
}

extension FieldComparison {
    /// Compares two states of an object of any kind.
    /// - Parameter custom: the CRD version of a custom resource; nil for built-in kinds.
    package init(from old: Message, to new: Message, custom: CustomKind?) {
        guard let custom else {
            self.init(from: MessageTree(old), to: MessageTree(new))
            return
        }
        let rules = StructuralOwnership(custom.schema)
        // A member with the same text in both has no changes, and is not parsed.
        func tree(_ object: Message, beside other: Message) -> JSONTree<StructuralOwnership> {
            guard let view = object.unstructured else { return JSONTree(object.jsonValue, rules) }
            let others = other.unstructured?.encodedMembers ?? [:]
            let json = view.json { name, text in
                guard others[name] != text else { return .none }
                return try? JSONParser.parse(text)
            }
            return JSONTree(json, rules)
        }
        self.init(from: tree(old, beside: new), to: tree(new, beside: old))
    }
}
