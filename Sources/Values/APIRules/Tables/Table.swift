package import Core
internal import Documents
package import KubernetesAPI
package import Wire

/// The `meta.k8s.io/v1 Table` form of one kind's objects, which `kubectl get` requests.
package struct Table: Sendable {
    /// The `includeObject` policy: the part of its object that each row carries.
    package enum Include: String, Hashable, Sendable {
        case none = "None"
        case metadata = "Metadata"
        case object = "Object"
    }

    /// The column definitions.
    private let columns: [TableColumn]
    private let custom: CustomKind?
    private let include: Include
    private let now: Instant

    /// Creates the table of a kind.
    /// - Parameters:
    ///   - schema: the schema of the objects, in the version in which they are shown.
    ///   - custom: the CRD version of a custom resource; nil for built-in kinds.
    ///   - now: the time from which ages are computed.
    package init(of schema: MessageSchema, custom: CustomKind? = nil, include: Include = .metadata, now: Instant) {
        self.columns = custom?.tableColumns ?? TableRows.columns(of: schema)
        self.custom = custom
        self.include = include
        self.now = now
    }

    /// Returns the table as JSON text, the only encoding it has.
    /// - Parameters:
    ///   - objects: the objects, one per row.
    ///   - metadata: `resourceVersion`, `continue` and `remainingItemCount` of the list that the table stands for.
    ///   - hasColumns: true to include the column definitions; in a watch only the first table does.
    package func json(_ objects: [Message], metadata: MetaV1.ListMeta, hasColumns: Bool = true) -> [UInt8] {
        var writer = JSONWriter()
        writer.raw(#"{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":"#)
        writer.raw(MessageJSONEncoder.encode(metadata.underlying))
        writer.raw(#","columnDefinitions":"#)
        writer.value(hasColumns ? .array(self.columns.map(Self.definition)) : .null)
        writer.raw(#","rows":["#)
        for (index, object) in objects.enumerated() {
            if index > 0 { writer.raw(",") }
            writer.raw(self.row(object))
        }
        writer.raw("]}")
        return writer.bytes
    }

    /// Returns an object's row as JSON text.
    package func row(_ object: Message) -> [UInt8] {
        let row = self.cells(of: object)
        var writer = JSONWriter()
        writer.raw(#"{"cells":"#)
        writer.value(.array(row.cells))
        if !row.conditions.isEmpty {
            writer.raw(#","conditions":"#)
            writer.value(.array(row.conditions))
        }
        switch self.include {
        case .none: writer.raw(#","object":null"#)
        case .metadata:
            writer.raw(#","object":{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","metadata":"#)
            writer.raw(MessageJSONEncoder.encode(ObjectMetadata.of(object).underlying))
            writer.raw("}")
        case .object:
            writer.raw(#","object":"#)
            writer.raw(MessageJSONEncoder.encode(object))
        }
        writer.raw("}")
        return writer.bytes
    }

    private func cells(of object: Message) -> TableRow {
        guard let custom, let view = object.unstructured else { return TableRow(object, now: self.now) }
        return TableRow(cells: custom.cells(of: view, now: self.now))
    }

    private static func definition(_ column: TableColumn) -> JSONValue {
        [
            "name": .string(column.name), "type": .string(column.type), "format": .string(column.format),
            "description": .string(column.description), "priority": .integer(column.priority),
        ]
    }
}
