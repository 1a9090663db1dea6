internal import CEL
package import Documents

/// The structural schema of one value of a custom resource: the value's type and structure are declared once, at its
/// own position in the schema.
///
/// It is built once from a CRD and shared by all requests.
package final class StructuralSchema: Sendable {
    /// A schema's `additionalProperties`.
    package enum Additional: Sendable {
        /// Any value is allowed.
        case any
        case schema(StructuralSchema)
    }

    /// A declared property.
    struct Property {
        let name: String
        let schema: StructuralSchema
        /// The names that it has in CEL; its own if that cannot be escaped.
        let spellings: [String]
    }

    /// `object`, `array`, `string`, `integer`, `number`, `boolean`; empty where the schema does not say.
    package let type: String
    /// The schemas of an object's declared properties.
    package let properties: TextMap<StructuralSchema>
    /// The same, sorted by name: a search compares a few short names in less time than it takes to hash one.
    private let sortedProperties: [Property]
    /// The properties that have a default.
    let defaulted: [Property]
    /// The `additionalProperties`; nil if none are allowed.
    package let additional: Additional?
    /// The schema of an array's elements.
    package let items: StructuralSchema?
    package let isNullable: Bool
    /// True if undeclared members are kept (`x-kubernetes-preserve-unknown-fields`).
    package let keepsUnknown: Bool
    /// True if the value is an embedded resource, with its own `apiVersion`, `kind` and `metadata`.
    package let isEmbedded: Bool
    /// True if the value is or contains an embedded resource.
    let hasEmbedded: Bool
    package let isIntOrString: Bool
    /// The `default` for an omitted value.
    package let standard: JSONValue?
    /// The size of the default as JSON, in bytes.
    let standardBytes: Int
    /// `atomic`, `set`, `map`; nil where the schema does not say.
    package let listType: String?
    package let listMapKeys: [String]
    /// `atomic`, `granular`; nil where the schema does not say.
    package let mapType: String?
    /// The value validations.
    package let rules: SchemaRuleSet
    /// The CEL validation rules of the value.
    let programs: [SchemaRule]
    /// True if the value, or one inside it, has CEL validation rules.
    let hasRules: Bool

    /// - Parameters:
    ///   - json: a `JSONSchemaProps`.
    ///   - isRoot: whether it is the schema of whole objects.
    package init(_ json: JSONValue, isRoot: Bool = false) {
        self.type = json["type"]?.string ?? ""
        self.properties = Self.schemas(json["properties"])
        self.sortedProperties = self.properties.sorted { $0.key < $1.key }.map { name, schema in
            let spellings = CELFieldName.spellings(name)
            return Property(name: name, schema: schema, spellings: spellings.isEmpty ? [name] : spellings)
        }
        self.defaulted = self.sortedProperties.filter { $0.schema.standardBytes > 0 }
        switch json["additionalProperties"] {
        case .bool(true): self.additional = .any
        case .object(let object): self.additional = .schema(StructuralSchema(.object(object)))
        default: self.additional = nil
        }
        self.items = json["items"]?.object.map { StructuralSchema(.object($0)) }
        self.isNullable = json["nullable"]?.bool ?? false
        self.keepsUnknown = json["x-kubernetes-preserve-unknown-fields"]?.bool ?? false
        self.isEmbedded = json["x-kubernetes-embedded-resource"]?.bool ?? false
        self.isIntOrString = json["x-kubernetes-int-or-string"]?.bool ?? false
        self.standard = json["default"]
        self.standardBytes = self.standard?.encoded.count ?? 0
        self.listType = json["x-kubernetes-list-type"]?.string
        self.listMapKeys = json["x-kubernetes-list-map-keys"]?.array?.compactMap(\.string) ?? []
        self.mapType = json["x-kubernetes-map-type"]?.string
        self.rules = SchemaRuleSet.of(json)
        let rules = json["x-kubernetes-validations"]?.array ?? []
        if rules.isEmpty {
            self.programs = []
        } else {
            // Compiling the rules needs the value's schema, so it is built a second time without them.
            let bare = StructuralSchema(json.withoutRules)
            let scope = SchemaRule.Scope(schema: bare, isResource: isRoot || bare.isEmbedded)
            self.programs = rules.compactMap { SchemaRule($0, scope) }
        }
        var inner = Array(self.properties.values) + [self.items].compactMap(\.self)
        if case .schema(let schema) = self.additional { inner.append(schema) }
        self.hasRules = !self.programs.isEmpty || inner.contains(where: \.hasRules)
        self.hasEmbedded = self.isEmbedded || inner.contains(where: \.hasEmbedded)
    }

    private static func schemas(_ json: JSONValue?) -> TextMap<StructuralSchema> {
        var schemas: TextMap<StructuralSchema> = [:]
        for member in json?.object ?? [:] { schemas[member.key] = StructuralSchema(member.value) }
        return schemas
    }

    private func place(of name: String) -> Int? {
        var low = 0
        var high = self.sortedProperties.count
        while high - low > 8 {
            let middle = (low + high) / 2
            if name < self.sortedProperties[middle].name { high = middle } else { low = middle }
        }
        for place in low..<high where self.sortedProperties[place].name.isSame(as: name) { return place }
        return nil
    }

    /// True if the schema has a property of this name.
    func declares(_ name: String) -> Bool { self.place(of: name) != nil }

    func property(_ name: String) -> Property? { self.place(of: name).map { self.sortedProperties[$0] } }

    /// The schema of a member; nil where nothing is known of it.
    package func member(_ name: String) -> StructuralSchema? {
        if let place = self.place(of: name) { return self.sortedProperties[place].schema }
        if case .schema(let schema) = self.additional { return schema }
        return nil
    }
}

extension StructuralSchema: Hashable {
    package static func == (left: StructuralSchema, right: StructuralSchema) -> Bool { left === right }
    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension JSONValue {
    /// The schema without expressions, at any depth.
    var withoutRules: JSONValue {
        switch self {
        case .null, .bool, .integer, .double, .string: self
        case .array(let elements): .array(elements.map(\.withoutRules))
        case .object(let object):
            .object(
                JSONObject(
                    object.members.filter { $0.key != "x-kubernetes-validations" || $0.value.array == nil }
                        .map { ($0.key, $0.value.withoutRules) }
                )
            )
        }
    }
}
