/// A column of a `Table`.
package struct TableColumn: Hashable, Sendable {
    /// The heading.
    package var name: String
    /// string, integer, boolean or date.
    package var type: String
    /// The format, such as `name` for the column with the objects' names.
    package var format: String
    /// A human-readable description of the column.
    package var description: String
    /// The priority. A column above 0 is shown only in wide output.
    package var priority: Int64

    /// Makes a column.
    package init(name: String, type: String, format: String = "", description: String = "", priority: Int64 = 0) {
        self.name = name
        self.type = type
        self.format = format
        self.description = description
        self.priority = priority
    }

    /// The default columns, for kinds without their own.
    package static let general = [
        TableColumn(name: "Name", type: "string", format: "name", description: Self.nameDescription),
        TableColumn(name: "Created At", type: "date", description: "When the object was created."),
    ]

    static let nameDescription = "The object's name, unique among its kind in its namespace."
}

extension TableColumn: ExpressibleByStringLiteral {
    /// A string column with this heading.
    package init(stringLiteral name: String) { self.init(name: name, type: "string") }

    /// A column of the format `name`.
    static func objectName(_ name: String = "Name", isWide: Bool = false) -> TableColumn {
        TableColumn(
            name: name,
            type: "string",
            format: "name",
            description: Self.nameDescription,
            priority: isWide ? 1 : 0
        )
    }

    /// A string column that only `-o wide` shows.
    static func wide(_ name: String) -> TableColumn { TableColumn(name: name, type: "string", priority: 1) }

    static func integer(_ name: String) -> TableColumn { TableColumn(name: name, type: "integer") }
    static func boolean(_ name: String) -> TableColumn { TableColumn(name: name, type: "boolean") }
    static func date(_ name: String) -> TableColumn { TableColumn(name: name, type: "date") }
    static func quantity(_ name: String) -> TableColumn { TableColumn(name: name, type: "string", format: "quantity") }
    static func duration(_ name: String) -> TableColumn { TableColumn(name: name, type: "string", format: "duration") }
}
