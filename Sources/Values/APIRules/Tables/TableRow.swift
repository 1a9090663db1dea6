internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// A row of a `Table`: one object.
struct TableRow: Hashable, Sendable {
    /// One per column. Ages are placeholders, which `EncodedRow` fills in.
    var cells: [JSONValue]
    /// The row conditions, by which clients colour or hide completed pods.
    var conditions: [JSONValue]

    /// The row of an object.
    init(_ object: Message) {
        if let make = TableRows.functions[object.schema] {
            self = make(object)
        } else {
            let metadata = ObjectMetadata.of(object)
            self.init(cells: [.string(metadata.name), Self.date(metadata.creationTimestamp)])
        }
    }

    init(cells: [JSONValue], conditions: [JSONValue] = []) {
        self.cells = cells
        self.conditions = conditions
    }

    static func date(_ time: MetaV1.Time) -> JSONValue {
        time.isUnset ? .null : .string(TimeText.encode(seconds: time.seconds))
    }
}
