/// A column that `kubectl get` shows for a ``CustomResource``.
public struct PrinterColumn: Hashable, Sendable {
    private enum Source: Hashable {
        case field(String)
        case condition(String)
    }

    private let name: String
    private let source: Source
    private let isWide: Bool

    /// Creates a column that shows a string, number, Boolean or time.
    /// - Parameters:
    ///   - name: The heading.
    ///   - path: The field's names in JSON, separated by dots: `status.readyReplicas`.
    ///   - isWide: Pass true to show the column only with `-o wide`.
    public init(_ name: String, path: String, isWide: Bool = false) {
        self.name = name
        self.source = .field(path)
        self.isWide = isWide
    }

    /// Creates a column that shows the status of one of `status.conditions`.
    /// - Parameters:
    ///   - name: The heading.
    ///   - condition: The condition's type: `Ready`.
    ///   - isWide: Pass true to show the column only with `-o wide`.
    public init(_ name: String, condition: String, isWide: Bool = false) {
        self.name = name
        self.source = .condition(condition)
        self.isWide = isWide
    }

    func definition(in schema: DerivedSchema) throws(SchemaError) -> APIExtensionsV1.CustomResourceColumnDefinition {
        let (path, jsonPath) =
            switch self.source {
            case .field(let path): (path, "." + path)
            case .condition(let type):
                ("status.conditions.*.status", ".status.conditions[?(@.type==\"\(type)\")].status")
            }
        var schema = schema
        var type = ""
        schema.properties["metadata"] = DerivedSchema(fieldsOf: MetaV1.ObjectMeta.schema, within: [])
        try schema.update(at: path) { type = $0.format == "date-time" ? "date" : $0.type }
        return .init(
            name: self.name,
            type: ["date", "integer", "number", "boolean"].contains(type) ? type : "string",
            priority: self.isWide ? 1 : 0,
            jsonPath: jsonPath
        )
    }
}
