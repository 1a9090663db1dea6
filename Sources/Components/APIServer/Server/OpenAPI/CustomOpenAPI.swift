internal import APIRules
internal import Documents
internal import KubernetesAPI

/// Describes the kinds of custom resources: their schemas, with what every object has beside them.
struct CustomOpenAPI {
    /// Schema keywords that OpenAPI 2 lacks or has no use for.
    private static let onlyInVersion3 = ["allOf", "anyOf", "oneOf", "not", "nullable", "default"]
    private static let intOrString: JSONValue = [["type": "integer"], ["type": "string"]]

    let schemas: OpenAPISchemas

    /// The name under which a kind is described: `com.example.stable.v1.CronTab`.
    static func name(of definition: ResourceDefinition, kind: String) -> String {
        let group = definition.group.split(separator: ".").reversed().joined(separator: ".")
        return "\(group).\(definition.version).\(kind)"
    }

    /// The kind and its list, by name. The kind is null: `object(of:)` describes it.
    func definitions(of definition: ResourceDefinition) -> [(String, JSONValue)] {
        guard let custom = definition.custom else { return [] }
        let kind = Self.name(of: definition, kind: definition.kind)
        let listKind = Self.name(of: definition, kind: definition.listKind)
        var list: JSONObject = [
            "description": .string("\(definition.listKind) is a list of \(definition.kind)"),
            "type": "object", "required": ["items"],
            "properties": [
                "apiVersion": OpenAPISchemas.apiVersion,
                "items": [
                    "description": .string("The objects, in the order of their names."), "type": "array",
                    "items": self.schemas.reference(toName: kind),
                ],
                "kind": OpenAPISchemas.kind,
                "metadata": self.metadata(
                    MetaV1.ListMeta.schema,
                    "The version of the list, and where a further page of it begins."
                ),
            ],
            "x-kubernetes-group-version-kind": Self.kind(definition, definition.listKind),
        ]
        list["x-kubernetes-selectable-fields"] = Self.selectableFields(custom)
        return [(kind, .null), (listKind, .object(list))]
    }

    /// Describes the objects of a custom resource.
    func object(of definition: ResourceDefinition) -> JSONValue {
        guard let custom = definition.custom else { return .null }
        let declared = custom.versionSchema.declared
        var object: JSONObject = ["type": "object"]
        // kubectl would reject any field that an OpenAPI 2 schema does not name.
        if self.schemas.version == .v3 || declared["x-kubernetes-preserve-unknown-fields"] != true {
            object = self.translated(declared).object ?? object
            self.addTypeMembers(to: &object)
        }
        object["x-kubernetes-group-version-kind"] = Self.kind(definition, definition.kind)
        object["x-kubernetes-selectable-fields"] = Self.selectableFields(custom)
        return JSONValue.object(object).sorted
    }

    private static func selectableFields(_ custom: CustomKind) -> JSONValue {
        .array(custom.selectableFields.keys.sorted().map { ["fieldPath": .string($0)] })
    }

    /// Adds the implicit properties that an object has even if its schema omits them.
    private func addTypeMembers(to object: inout JSONObject) {
        var properties = object["properties"]?.object ?? [:]
        properties["apiVersion"] = OpenAPISchemas.apiVersion
        properties["kind"] = OpenAPISchemas.kind
        properties["metadata"] = self.metadata(
            MetaV1.ObjectMeta.schema,
            "Standard object's metadata: its name, namespace, labels, annotations and what the server keeps about it."
        )
        object["properties"] = .object(properties)
    }

    private func metadata(_ schema: MessageSchema, _ description: String) -> JSONValue {
        let reference = self.schemas.reference(to: schema)
        guard self.schemas.version == .v2 else { return ["description": .string(description), "allOf": [reference]] }
        var result = reference.object ?? [:]
        result["description"] = .string(description)
        return .object(result)
    }

    /// Translates a schema to the document's OpenAPI version.
    private func translated(_ schema: JSONValue) -> JSONValue {
        guard var result = schema.object else { return schema }
        switch self.schemas.version {
        case .v2: Self.simplify(&result)
        case .v3: Self.tellIntOrString(&result)
        }
        for member in result {
            switch member.key {
            case "properties":
                let properties = (member.value.object ?? [:]).map { ($0.key, self.translated($0.value)) }
                result["properties"] = .object(JSONObject(properties))
            case "items", "additionalProperties": result[member.key] = self.translated(member.value)
            case "default", "example": continue
            default: if member.value == false { result[member.key] = nil }
            }
        }
        let isOpen = result["x-kubernetes-preserve-unknown-fields"] == true && self.schemas.version == .v2
        if result["x-kubernetes-embedded-resource"] == true, !isOpen {
            self.addTypeMembers(to: &result)
            let required = result["required"]?.array ?? []
            result["required"] = .array(required + ["kind", "apiVersion"].filter { !required.contains($0) })
        }
        return .object(result)
    }

    /// Leaves out what version 2 cannot say, and what would make kubectl refuse good objects.
    private static func simplify(_ schema: inout JSONObject) {
        let isOpen = schema["x-kubernetes-preserve-unknown-fields"] == true
        if schema["nullable"] == true { schema["type"] = nil }
        if schema["nullable"] == true || isOpen {
            schema["items"] = nil
            schema["properties"] = nil
        }
        if schema["type"] == "array" ? schema["items"] == nil : isOpen && schema["type"] == "object" {
            schema["type"] = nil
        }
        // A nullable property cannot be required.
        let required = (schema["required"]?.array ?? []).filter { name in
            schema["properties"]?[name.string ?? ""]?["nullable"] != true
        }
        schema["required"] = nil
        if !required.isEmpty, schema["additionalProperties"]?["nullable"] != true {
            schema["required"] = .array(required)
        }
        for name in Self.onlyInVersion3 { schema[name] = nil }
    }

    /// Expresses `x-kubernetes-int-or-string` with the standard keyword `anyOf`.
    private static func tellIntOrString(_ schema: inout JSONObject) {
        guard schema["x-kubernetes-int-or-string"] == true, schema["anyOf"] != Self.intOrString else { return }
        let others = schema["allOf"]?.array ?? []
        guard others.first?["anyOf"] != Self.intOrString else { return }
        if schema["anyOf"] == nil {
            schema["anyOf"] = Self.intOrString
        } else {
            schema["allOf"] = .array([["anyOf": Self.intOrString]] + others)
        }
    }

    private static func kind(_ definition: ResourceDefinition, _ kind: String) -> JSONValue {
        [
            [
                "group": .string(definition.group), "kind": .string(kind),
                "version": .string(definition.version),
            ]
        ]
    }
}
