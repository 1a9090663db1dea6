internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// The printer columns of each kind, as kube-apiserver sends them to `kubectl get`, and the cells under them.
enum TableRows {
    /// The row functions by message type. Other kinds show their name and creation time.
    static let functions = Self.table.functions

    /// The printer columns of a kind.
    static func columns(of schema: MessageSchema) -> [TableColumn] {
        Self.table.columns[schema] ?? TableColumn.general
    }

    private static let table: Registration = {
        var rows = Registration()
        Self.addPods(&rows)
        Self.addNodes(&rows)
        Self.addWorkloads(&rows)
        Self.addBatch(&rows)
        Self.addServices(&rows)
        Self.addIngresses(&rows)
        Self.addConfiguration(&rows)
        Self.addEvents(&rows)
        Self.addStorage(&rows)
        Self.addStorageDrivers(&rows)
        Self.addDevices(&rows)
        Self.addPolicy(&rows)
        Self.addAutoscaling(&rows)
        Self.addAccess(&rows)
        Self.addServer(&rows)
        Self.addMigrations(&rows)
        Self.addMetrics(&rows)
        return rows
    }()

    /// Collects functions on typed views.
    struct Registration {
        fileprivate(set) var functions: [MessageSchema: @Sendable (Message) -> TableRow] = [:]
        fileprivate(set) var columns: [MessageSchema: [TableColumn]] = [:]

        /// - Parameter cells: makes one cell per column, given the object, its name and its age.
        mutating func add<T: TypedMessage>(
            _ type: T.Type,
            columns: [TableColumn],
            _ cells: @escaping @Sendable (T, _ name: JSONValue, _ age: JSONValue) -> [JSONValue]
        ) {
            self.addRow(type, columns: columns) { view in
                let metadata = ObjectMetadata.of(view.underlying)
                return TableRow(cells: cells(view, .string(metadata.name), .age(of: metadata.creationTimestamp)))
            }
        }

        mutating func addRow<T: TypedMessage>(
            _ type: T.Type,
            columns: [TableColumn],
            _ row: @escaping @Sendable (T) -> TableRow
        ) {
            self.register(T.schema, columns: columns) { row(T(underlying: $0)) }
        }

        /// Declares a kind that shows only its name and the time of its creation.
        mutating func addNameAndCreation<T: TypedMessage>(_ type: T.Type) {
            self.register(T.schema, columns: [.objectName(), .date("Created At")], row: nil)
        }

        /// Gives other versions of a declared kind the same columns and cells.
        mutating func share(_ stable: MessageSchema, with versions: MessageSchema...) {
            guard let columns = self.columns[stable], let row = self.functions[stable] else { return }
            for schema in versions {
                self.register(schema, columns: columns) { row(FieldConversion.convert($0, to: stable)) }
            }
        }

        @inline(never)
        private mutating func register(
            _ schema: MessageSchema,
            columns: [TableColumn],
            row: (@Sendable (Message) -> TableRow)?
        ) {
            self.columns[schema] = columns
            self.functions[schema] = row
        }
    }
}

/// Texts that cells of many kinds share.
enum CellText {
    static let none = "<none>"
    static let unset = "<unset>"
    static let unknown = "<unknown>"

    /// The text, or `<none>`.
    static func orNone(_ text: String?) -> String { (text ?? "").orDefault(Self.none) }

    static func bool(_ value: Bool?) -> String { value.map { $0 ? "True" : "False" } ?? Self.unset }

    /// `a=b,c=d`, or `<none>`.
    static func labels(_ labels: [String: String]) -> String {
        Self.orNone(labels.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }.joined(separator: ","))
    }

    /// The selector as queries write it; `<none>` for none or an empty one.
    static func selector(_ selector: MetaV1.LabelSelector?) -> String {
        guard let selector else { return Self.none }
        return (try? LabelSelector(selector)).map { Self.orNone($0.description) } ?? "<error>"
    }

    /// Joins the first three items, followed by the number of the rest.
    static func few(_ items: [String], separator: String = ",") -> String {
        let shown = items.prefix(3).joined(separator: separator)
        return items.count > 3 ? "\(shown) + \(items.count - 3) more..." : shown
    }

    static func names(_ containers: [CoreV1.Container]) -> JSONValue {
        .string(containers.map(\.name).joined(separator: ","))
    }

    static func images(_ containers: [CoreV1.Container]) -> JSONValue {
        .string(containers.map(\.image).joined(separator: ","))
    }
}

extension JSONValue {
    static func count(_ number: Int) -> JSONValue { .integer(Int64(number)) }
    static func count(_ number: Int32?) -> JSONValue { .integer(Int64(number ?? 0)) }
}
