internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// An additional printer column of a CRD.
struct CustomColumn: Sendable {
    /// The Age column, shown beside the name for versions without printer columns.
    static let age = CustomColumn(
        column: TableColumn(name: "Age", type: "date", description: "When the object was created."),
        path: JSONPath(".metadata.creationTimestamp")
    )

    var column: TableColumn
    /// The column's JSONPath; nil if the one in the CRD is invalid.
    var path: JSONPath?

    init(column: TableColumn, path: JSONPath?) {
        self.column = column
        self.path = path
    }

    init(_ definition: APIExtensionsV1.CustomResourceColumnDefinition) {
        let description = "Custom resource definition column (in JSONPath format): \(definition.jsonPath)"
        self.column = TableColumn(
            name: definition.name,
            type: definition.type,
            format: definition.format,
            description: definition.description.orDefault(description),
            priority: Int64(definition.priority)
        )
        self.path = JSONPath(definition.jsonPath)
    }

    /// The cell of an object; null where it has no such value.
    func cell(_ object: JSONValue) -> JSONValue { self.cell(showing: self.path?.values(in: object)?.first) }

    /// The same for an object's text, of which only the part on the path is parsed; nil if all of it must be.
    func cell(text: [UInt8]) -> JSONValue? {
        var names = [String]()
        var rest = (self.path?.steps ?? [])[...]
        while case .member(let name)? = rest.first {
            names.append(name)
            rest.removeFirst()
        }
        guard let part = StoredJSON.member(at: names, in: text) else { return nil }
        return self.cell(showing: part.flatMap { JSONPath(steps: Array(rest)).values(in: $0)?.first })
    }

    private func cell(showing value: JSONValue?) -> JSONValue {
        guard let value else { return .null }
        switch (self.column.type, value) {
        case ("integer", .integer), ("number", .integer), ("number", .double), ("boolean", .bool): return value
        case ("integer", .double(let number)):
            return Int64(exactly: number.rounded(.towardZero)).map { .integer($0) } ?? .null
        case ("date", .string(let text)):
            guard let time = TimeText.decode(text) else { return .string("<invalid>") }
            return .age(of: MetaV1.Time { $0.seconds = time.seconds })
        case ("string", .string): return value
        case ("string", .null): return .string("<no value>")
        case ("string", _): return .string(value.text)
        default: return .null
        }
    }
}
