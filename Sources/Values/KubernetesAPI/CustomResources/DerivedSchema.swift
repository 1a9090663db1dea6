typealias DerivedSchema = APIExtensionsV1.JSONSchemaProps

extension DerivedSchema {
    static var anyValue: Self { Self(xKubernetesPreserveUnknownFields: true) }
    static var anyObject: Self { Self(type: "object", xKubernetesPreserveUnknownFields: true) }

    static func array(of element: Self) -> Self { Self(type: "array", items: .init(schema: element)) }
    static func map(of value: Self) -> Self {
        Self(type: "object", additionalProperties: .init(allows: true, schema: value))
    }

    /// Creates the schema of a built-in type.
    /// - Parameter enclosing: the built-in types around it.
    init(_ message: MessageSchema, within enclosing: [MessageSchema] = []) {
        switch JSONForm(message) {
        case .time?, .microTime?: self.init(type: "string", format: "date-time")
        case .duration?: self.init(type: "string", pattern: #"^[+-]?(0|([0-9]*\.?[0-9]+(ns|us|µs|ms|s|m|h))+)$"#)
        case .intOrString?, .quantity?:
            self.init(anyOf: [Self(type: "integer"), Self(type: "string")], xKubernetesIntOrString: true)
            if JSONForm(message) == .quantity {
                self.pattern = #"^[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"#
            }
        case .strings?: self = .array(of: Self(type: "string"))
        case _?: self = .anyValue
        case nil where enclosing.contains(message): self = .anyObject
        case nil:
            self.init(fieldsOf: message, within: enclosing)
            guard message == MetaV1.ObjectMeta.schema else { return }
            // Servers set the other fields, and only in the metadata of whole objects.
            let ofTemplates = ["name", "generateName", "namespace", "labels", "annotations", "finalizers"]
            self.properties = self.properties.filter { ofTemplates.contains($0.key) }
        }
    }

    init(fieldsOf message: MessageSchema, within enclosing: [MessageSchema]) {
        var properties: [String: Self] =
            message.isKind ? ["apiVersion": Self(type: "string"), "kind": Self(type: "string")] : [:]
        var required: [String] = []
        for field in message.fieldsInJSONOrder {
            if field.isInline, let inner = field.message.map({ Self(fieldsOf: $0, within: enclosing) }) {
                properties.merge(inner.properties) { own, _ in own }
                required += inner.required
            } else if let name = field.json {
                properties[name] = Self(field, within: enclosing + [message])
                // With all descriptions, two pod templates would be too large for `kubectl apply`.
                if enclosing.isEmpty { properties[name]?.description = field.documentation ?? "" }
                if field.isRequired { required.append(name) }
            }
        }
        self.init(type: "object", required: required, properties: properties, xKubernetesMapType: message.mapType)
    }

    private init(_ field: FieldSchema, within enclosing: [MessageSchema]) {
        let element =
            switch field.kind {
            case .bool: Self(type: "boolean")
            case .int32, .enumeration: Self(type: "integer", format: "int32")
            case .int64, .uint32, .uint64: Self(type: "integer", format: "int64")
            case .double, .float: Self(type: "number")
            case .string: Self(type: "string")
            case .bytes: Self(type: "string", format: "byte")
            case .message(let message): Self(message, within: enclosing)
            }
        switch field.label {
        case .singular: self = element
        case .map: self = .map(of: element)
        case .repeated: self = Self.array(of: element).keyed(by: field.listMapKeys)
        }
    }

    /// Returns an array's schema with the keys by which server-side apply merges it, if its elements must have them.
    func keyed(by keys: [String]) -> Self {
        let required = self.items?.schema?.required ?? []
        guard !keys.isEmpty, keys.allSatisfy({ required.contains($0) }) else { return self }
        var schema = self
        schema.xKubernetesListType = "map"
        schema.xKubernetesListMapKeys = keys
        return schema
    }

    /// Changes the schema of the field at a path as `FieldRule` has it, of which `depth` steps are already taken.
    mutating func update(at path: String, depth: Int = 0, _ change: (inout Self) -> Void) throws(SchemaError) {
        guard let name = path.split(separator: ".").dropFirst(depth).first.map(String.init) else {
            return change(&self)
        }
        if name == "*", self.items != nil {
            try self.items?.schema?.update(at: path, depth: depth + 1, change)
        } else if name == "*", self.additionalProperties != nil {
            try self.additionalProperties?.schema?.update(at: path, depth: depth + 1, change)
        } else if var field = self.properties[name] {
            try field.update(at: path, depth: depth + 1, change)
            self.properties[name] = field
            if field.default != nil { self.required.removeAll { $0 == name } }
        } else {
            let names = self.items != nil || self.additionalProperties != nil ? ["*"] : self.properties.keys.sorted()
            throw SchemaError(path: path, reason: "there is no field \"\(name)\" among \(names)")
        }
    }
}
