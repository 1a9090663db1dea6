internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of one version of a CRD.
enum DefinitionVersionRules {
    private static let columnTypes = ["boolean", "date", "integer", "number", "string"]
    private static let columnFormats: TextSet = [
        "int32", "int64", "float", "double", "byte", "date", "date-time", "password",
    ]

    typealias Version = APIExtensionsV1.CustomResourceDefinitionVersion

    /// A part of a version whose errors Kubernetes reports on the CRD's spec if it is the same in all versions.
    struct Part: Sendable {
        let name: String
        let isSame: @Sendable (Version, Version) -> Bool
        let errors: @Sendable (Version, FieldPath) -> [FieldError]
    }

    static let parts = [
        Part(name: "validation") {
            $0.schema == $1.schema
        } errors: {
            Self.schema($0, $1)
        },
        Part(name: "subresources") {
            $0.subresources == $1.subresources
        } errors: {
            Self.subresources($0, $1)
        },
        Part(name: "additionalPrinterColumns") {
            $0.additionalPrinterColumns == $1.additionalPrinterColumns
        } errors: {
            Self.columns($0.additionalPrinterColumns, $1)
        },
        Part(name: "selectableFields") {
            $0.selectableFields == $1.selectableFields
        } errors: {
            Self.selectableFields($0, $1)
        },
    ]

    /// Validates a version, except for its parts.
    static func errors(_ version: Version, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let problems = NameRules.dns1035Label(version.name)
        if !problems.isEmpty {
            errors.append(.invalid(path.child("name"), version.name, problems.joined(separator: ",")))
        }
        if let warning = version.deprecationWarning {
            let place = path.child("deprecationWarning")
            if !version.deprecated {
                errors.append(.invalid(place, warning, "can only be set for deprecated versions"))
            }
            if warning.utf8.count > 256 { errors.append(.tooLong(place, max: 256)) }
        }
        if version.schema?.openAPIV3Schema == nil {
            let place = path.child("schema").child("openAPIV3Schema")
            errors.append(.required(place))
        }
        return errors
    }

    private static func schema(_ version: Version, _ path: FieldPath) -> [FieldError] {
        guard let schema = version.schema?.openAPIV3Schema?.underlying.jsonValue else { return [] }
        let path = path.child("openAPIV3Schema")
        return SchemaDeclarationRules.errors(schema, path) + StructuralRules.errors(schema, path)
    }

    /// Validates the CEL costs of a version's schema.
    /// - Parameter old: the version as it was.
    static func costs(_ version: Version, _ path: FieldPath, from old: Version?) -> [FieldError] {
        guard let schema = version.schema?.openAPIV3Schema?.underlying.jsonValue else { return [] }
        let path = path.child("openAPIV3Schema")
        // Costs are not estimated for a schema that is not structural.
        guard StructuralRules.errors(schema, path).isEmpty else { return [] }
        return RuleCosts.errors(schema, path, isKnown: old?.schema == version.schema)
    }

    private static func subresources(
        _ version: Version,
        _ path: FieldPath
    ) -> [FieldError] {
        guard let scale = version.subresources?.scale else { return [] }
        let place = path.child("scale")
        let paths: [(name: String, value: String?, roots: [String])] = [
            ("specReplicasPath", scale.specReplicasPath, [".spec"]),
            ("statusReplicasPath", scale.statusReplicasPath, [".status"]),
            ("labelSelectorPath", scale.labelSelectorPath, [".spec", ".status"]),
        ]
        return paths.flatMap { path -> [FieldError] in
            let field = place.child(path.name)
            let value = path.value ?? ""
            if value.isEmpty { return path.roots.count > 1 ? [] : [.required(field)] }
            let errors = Self.pathErrors(value, field)
            guard errors.isEmpty, !path.roots.contains(where: { value.hasPrefix($0 + ".") }) else { return errors }
            let roots = path.roots.count > 1 ? "either \(path.roots.joined(separator: " or "))" : path.roots[0]
            return [.invalid(field, value, "should be a json path under \(roots)")]
        }
    }

    /// Checks only that a JSON path begins with a dot.
    private static func pathErrors(_ path: String, _ place: FieldPath) -> [FieldError] {
        path.hasPrefix(".") ? [] : [.invalid(place, path, "must be a simple json path starting with .")]
    }

    private static func columns(
        _ columns: [APIExtensionsV1.CustomResourceColumnDefinition],
        _ path: FieldPath
    ) -> [FieldError] {
        columns.enumerated().flatMap { index, column -> [FieldError] in
            let place = path.index(index)
            var errors: [FieldError] = []
            if column.name.isEmpty { errors.append(.required(place.child("name"))) }
            if column.type.isEmpty {
                let detail = "must be one of \(Self.columnTypes.joined(separator: ","))"
                errors.append(.required(place.child("type"), detail))
            } else if !Self.columnTypes.contains(column.type) {
                let detail = "must be one of \(Self.columnTypes.joined(separator: ","))"
                errors.append(.invalid(place.child("type"), column.type, detail))
            }
            if !column.format.isEmpty, !Self.columnFormats.contains(column.format) {
                let detail = "must be one of \(Self.columnFormats.sorted().joined(separator: ","))"
                errors.append(.invalid(place.child("format"), column.format, detail))
            }
            let path = place.child("JSONPath")
            errors += column.jsonPath.isEmpty ? [.required(path)] : Self.pathErrors(column.jsonPath, path)
            return errors
        }
    }

    private static func selectableFields(
        _ version: Version,
        _ path: FieldPath
    ) -> [FieldError] {
        let fields = version.selectableFields
        var errors: [FieldError] = []
        if fields.count > 8 { errors.append(.tooMany(path, count: fields.count, max: 8)) }
        let schema = version.schema?.openAPIV3Schema?.underlying.jsonValue
        for (index, field) in fields.enumerated() {
            let place = path.index(index).child("jsonPath")
            guard let names = JSONPath(field.jsonPath)?.names else {
                errors.append(.invalid(place, field.jsonPath, "is an invalid path: must be a simple json path"))
                continue
            }
            if fields[..<index].contains(where: { $0.jsonPath == field.jsonPath }) {
                errors.append(.duplicate(place, .string(field.jsonPath)))
            }
            if names.first == "metadata" {
                errors.append(.invalid(place, field.jsonPath, "must not point to fields in metadata"))
                continue
            }
            let declared = names.reduce(schema) { $0?["properties"]?[$1] }
            let type = declared?["type"]?.string ?? ""
            guard ["string", "boolean", "integer"].contains(type) else {
                let detail =
                    declared == nil
                    ? "does not refer to a valid field in the schema"
                    : "must point to a field of type string, boolean or integer. Enum string fields and strings with "
                        + "formats are allowed."
                errors.append(.invalid(place, field.jsonPath, "is an invalid path: \(detail)"))
                continue
            }
        }
        return errors
    }
}
