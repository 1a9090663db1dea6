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
    /// The part of its object that each row carries.
    package let include: Include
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
    package func row(_ object: Message) -> [UInt8] { self.encode(object).text(at: self.now) }

    /// Returns an object's row for any moment.
    package func encode(_ object: Message) -> EncodedRow {
        let included =
            switch self.include {
            case .none: [UInt8]()
            case .metadata: MessageJSONEncoder.encode(ObjectMetadata.of(object).underlying)
            case .object: MessageJSONEncoder.encode(object)
            }
        guard let custom, let view = object.unstructured else { return self.encode(object, including: included) }
        return self.encode(TableRow(cells: custom.cells(of: view.json)), including: included)
    }

    /// Returns the row of a built-in kind's object, which needs only the fields that `prints(_:of:)` accepts.
    /// - Parameter included: the JSON text of the whole metadata or the whole object, if the row includes one of them.
    package func encode(_ object: Message, including included: [UInt8]) -> EncodedRow {
        self.encode(TableRow(object), including: included)
    }

    /// Returns the row of a custom resource from the JSON text in which it is served; nil if it must be decoded.
    package func encode(custom text: [UInt8]) -> EncodedRow? {
        guard let cells = self.custom?.cells(text: text),
            let included = self.include == .metadata ? StoredJSON.metadataText(of: text) : text
        else { return nil }
        return self.encode(TableRow(cells: cells), including: included)
    }

    /// False for the bulky fields on which no cell of any kind depends, so that they need not be decoded.
    package static func prints(_ field: FieldSchema, of schema: MessageSchema) -> Bool {
        let name = field.json ?? ""
        switch schema {
        case MetaV1.ObjectMeta.schema: return name != "managedFields"
        case CoreV1.Container.schema: return ["name", "image", "restartPolicy"].contains(name)
        case CoreV1.PodSpec.schema:
            return ["containers", "initContainers", "nodeName", "nodeSelector", "readinessGates"].contains(name)
        case CoreV1.NodeStatus.schema: return ["addresses", "conditions", "nodeInfo"].contains(name)
        case AppsV1.DeploymentStatus.schema: return name != "conditions"
        default: return true
        }
    }

    private func encode(_ row: TableRow, including included: [UInt8]) -> EncodedRow {
        let included = self.include == .none ? Array("null".utf8) : included
        var writer = JSONWriter(reserving: included.count + 384)
        var ages = [EncodedRow.Age]()
        writer.raw(#"{"cells":["#)
        for (index, cell) in row.cells.enumerated() {
            if index > 0 { writer.raw(",") }
            if let age = EncodedRow.Age(cell, at: writer.bytes.count) { ages.append(age) } else { writer.value(cell) }
        }
        writer.raw("]")
        if !row.conditions.isEmpty {
            writer.raw(#","conditions":"#)
            writer.value(.array(row.conditions))
        }
        writer.raw(#","object":"#)
        let isPartial = self.include == .metadata
        if isPartial { writer.raw(#"{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","metadata":"#) }
        writer.raw(included)
        writer.raw(isPartial ? "}}" : "}")
        return EncodedRow(bytes: writer.bytes, ages: ages)
    }

    private static func definition(_ column: TableColumn) -> JSONValue {
        [
            "name": .string(column.name), "type": .string(column.type), "format": .string(column.format),
            "description": .string(column.description), "priority": .integer(column.priority),
        ]
    }
}
