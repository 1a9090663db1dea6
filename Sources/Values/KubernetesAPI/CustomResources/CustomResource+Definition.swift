extension CustomResource {
    /// Derives the CustomResourceDefinition, which a cluster needs before it serves this type.
    ///
    /// A property is required unless it is optional or a ``FieldRule`` gives it a default. A `CaseIterable` enum allows
    /// only its cases. A `status` property becomes the status subresource. Of a hand-written `init(from:)` only
    /// the path for empty values is seen, so a type that branches there or uses `try?` needs ``SchemaProviding``.
    /// - Throws: ``SchemaError`` if a property's type has no schema, or a column or rule names no field.
    public static func definition() throws(SchemaError) -> APIExtensionsV1.CustomResourceDefinition {
        let schema = try Self.derivedSchema()
        var version = APIExtensionsV1.CustomResourceDefinitionVersion(name: Self.version, served: true, storage: true)
        version.schema = .init(openAPIV3Schema: schema)
        if schema.properties["status"] != nil { version.subresources = .init(status: .init()) }
        for column in Self.printerColumns { version.additionalPrinterColumns.append(try column.definition(in: schema)) }
        let age = try PrinterColumn("Age", path: "metadata.creationTimestamp").definition(in: schema)
        if !version.additionalPrinterColumns.contains(where: { $0.jsonPath == age.jsonPath }) {
            version.additionalPrinterColumns.append(age)
        }
        return APIExtensionsV1.CustomResourceDefinition {
            $0.metadata.name = "\(Self.plural).\(Self.group)"
            $0.spec.group = Self.group
            $0.spec.names = .init(
                plural: Self.plural,
                singular: Self.kind.lowercased(),
                shortNames: Self.shortNames,
                kind: Self.kind,
                listKind: Self.kind + "List",
                categories: Self.categories
            )
            $0.spec.scope = Self.isNamespaced ? .namespaced : .cluster
            $0.spec.versions = [version]
        }
    }

    private static func derivedSchema() throws(SchemaError) -> DerivedSchema {
        var schema = try SchemaProbe().schema(of: Self.self, at: nil)
        for (name, type) in ["apiVersion": "string", "kind": "string", "metadata": "object"] {
            schema.properties[name] = DerivedSchema(type: type)
        }
        schema.required.removeAll(where: DynamicObject.isTyped)
        for rule in Self.fieldRules { try schema.update(at: rule.path, rule.change) }
        guard !schema.required.contains("status") else {
            throw SchemaError(path: "status", reason: "a new object has no status, so make this property optional")
        }
        return schema
    }
}
