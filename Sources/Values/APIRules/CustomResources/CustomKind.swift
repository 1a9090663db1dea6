internal import Core
internal import Documents
package import KubernetesAPI
internal import Wire

/// The description of a CRD version's objects, beyond names and verbs.
///
/// A new one is made whenever the definition changes, so identity tells whether two requests saw the same schema.
package final class CustomKind: CustomFields {
    /// The field paths of the `scale` subresource: replicas and selector.
    package struct Scale: Hashable, Sendable {
        package var specReplicas: [String]
        package var statusReplicas: [String]
        package var selector: [String]?
    }

    /// The schema of the version.
    package let versionSchema: VersionSchema
    /// The schemas of all versions, in any of which objects may be stored.
    let schemas: [String: VersionSchema]
    /// True if the version has a `status` subresource.
    package let hasStatus: Bool
    /// The paths of the `scale` subresource; nil if the version has none.
    package let scale: Scale?
    /// The version that is stored.
    package let storageVersion: String
    /// The paths of the fields that field selectors may use, besides those of the metadata.
    package let selectableFields: [String: [String]]
    /// The deprecation warning; nil if the version is not deprecated.
    package let warning: String?
    /// The conversion webhook; nil if conversion changes only `apiVersion`.
    package let converter: APIExtensionsV1.WebhookConversion?
    private let columns: [CustomColumn]

    /// False if nothing is ever converted.
    package var hasOtherVersions: Bool { self.schemas.count > 1 }

    init(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        _ version: APIExtensionsV1.CustomResourceDefinitionVersion,
        schemas: [String: VersionSchema]
    ) {
        self.schemas = schemas
        self.versionSchema = schemas[version.name] ?? .open
        self.hasStatus = version.subresources?.status != nil
        self.scale = version.subresources?.scale.map { scale in
            let selector = scale.labelSelectorPath ?? ""
            return Scale(
                specReplicas: Self.names(scale.specReplicasPath),
                statusReplicas: Self.names(scale.statusReplicasPath),
                selector: selector.isEmpty ? nil : Self.names(selector)
            )
        }
        self.storageVersion = definition.spec.versions.first(where: \.storage)?.name ?? version.name
        var fields: [String: [String]] = [:]
        for field in version.selectableFields {
            fields[String(field.jsonPath.drop { $0 == "." })] = JSONPath(field.jsonPath)?.names
        }
        self.selectableFields = fields
        self.warning =
            version.deprecated ? version.deprecationWarning ?? definition.spec.deprecation(of: version.name) : nil
        let conversion = definition.spec.conversion
        self.converter = conversion?.strategy == .webhook ? conversion?.webhook : nil
        let columns = version.additionalPrinterColumns.map(CustomColumn.init)
        // A column with an invalid path is dropped, and so are all columns after it.
        self.columns = columns.isEmpty ? [.age] : Array(columns.prefix { $0.path != nil })
    }

    /// The structural schema of the version.
    package var schema: StructuralSchema { self.versionSchema.structural }

    /// Splits a simple path such as `.spec.replicas` into its names.
    private static func names(_ path: String) -> [String] {
        path.dropFirst().split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    }

    /// The columns of the kind's tables.
    package var tableColumns: [TableColumn] {
        [TableColumn(name: "Name", type: "string", format: "name", description: TableColumn.nameDescription)]
            + self.columns.map(\.column)
    }

    /// The cells of an object, one per column.
    func cells(of object: JSONValue) -> [JSONValue] {
        [.string(object["metadata"]?["name"]?.string ?? "")] + self.columns.map { $0.cell(object) }
    }

    /// The same for an object's text; nil if it is better parsed as a whole, since each column scans it anew.
    func cells(text: [UInt8]) -> [JSONValue]? {
        guard self.columns.count <= 16, let name = StoredJSON.value(at: ["metadata", "name"], in: text)?.string else {
            return nil
        }
        let cells = self.columns.compactMap { $0.cell(text: text) }
        return cells.count == self.columns.count ? [.string(name)] + cells : nil
    }
}

extension CustomKind {
    /// The reset fields: the paths that a write to this endpoint leaves unchanged.
    package func resetPaths(subresource: String) -> [String] {
        guard self.hasStatus else { return [] }
        guard subresource == "status" else { return subresource.isEmpty ? ["status"] : [] }
        return ["apiVersion", "kind", "metadata"] + self.schema.properties.keys.filter { $0 != "status" }.sorted()
    }

    /// Returns a field's value as field selectors compare it.
    package func text(ofField field: String, in object: Unstructured.Object) -> String {
        switch field {
        case "metadata.name": return object.metadata.name
        case "metadata.namespace": return object.metadata.namespace
        default: break
        }
        switch self.selectableFields[field].flatMap({ object.value(at: $0) }) {
        case .string(let text): return text
        case .bool(let bool): return bool ? "true" : "false"
        case .integer(let number): return "\(number)"
        case .some(let value): return value == .null ? "" : value.text
        case nil: return ""
        }
    }
}

extension CustomKind: Hashable {
    package static func == (left: CustomKind, right: CustomKind) -> Bool { left === right }
    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension APIExtensionsV1.CustomResourceDefinitionSpec {
    /// The default warning of a deprecated version, which names the best version to go to.
    fileprivate func deprecation(of version: String) -> String {
        let warning = "\(self.group)/\(version) \(self.names.kind) is deprecated"
        let candidates = self.versions.filter { $0.served && !$0.deprecated }.map(\.name) + [version]
        guard let best = candidates.min(by: { VersionName($0) < VersionName($1) }), best != version else {
            return warning
        }
        return "\(warning); use \(self.group)/\(best) \(self.names.kind)"
    }
}
