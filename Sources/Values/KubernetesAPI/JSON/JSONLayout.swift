internal import Synchronization

/// The JSON layout of a message and all nested types, computed once per object type, so that nothing in it is counted,
/// copied or looked up by name during encoding.
final class JSONLayout: Sendable {
    /// The protobuf type of a field.
    enum Kind: UInt8 {
        case bool, int32, int64, uint32, uint64, double, float, string, bytes, message

        init(_ kind: FieldSchema.Kind) {
            self =
                switch kind {
                case .bool: .bool
                case .int32, .enumeration: .int32
                case .int64: .int64
                case .uint32: .uint32
                case .uint64: .uint64
                case .double: .double
                case .float: .float
                case .string: .string
                case .bytes: .bytes
                case .message: .message
                }
        }
    }

    struct Field {
        let kind: Kind
        let label: FieldSchema.Label
        /// The index of a message field's shape; -1 for other fields.
        let inner: Int
        /// The byte range of `"name":` in `text`. It begins at the start of a block.
        let name: Range<Int>
        let isInline: Bool
        let isPointer: Bool
        /// True if the field is omitted when it is not set.
        let isLeftOut: Bool
        /// True if the field is written as `[]` instead of `null` when it is not set.
        let isItems: Bool
        /// True if the objects in the field carry `apiVersion` and `kind`.
        let isTyped: Bool
    }

    struct Shape {
        /// The range of the message's fields in the layout's `fields`, in JSON order.
        let fields: Range<Int>
        /// The range in `places` that maps each field number to an index within `fields`, or to -1 if it is unused.
        let numbers: Range<Int>
        /// The special JSON form; nil if the message is an object of its fields.
        let form: JSONForm?
    }

    let shapes: [Shape]
    let fields: [Field]
    let places: [Int16]
    /// The field names, in blocks of 16 bytes that can be copied without a function call.
    let text: [SIMD16<UInt8>]
    /// The message type of each shape.
    let schemas: [MessageSchema]

    private static let known = Mutex<[MessageSchema: JSONLayout]>([:])

    static func of(_ schema: MessageSchema) -> JSONLayout {
        if let known = Self.known.withLock({ $0[schema] }) { return known }
        let layout = JSONLayout(schema)
        Self.known.withLock { $0[schema] = layout }
        return layout
    }

    private init(_ root: MessageSchema) {
        var shapes: [Shape] = []
        var fields: [Field] = []
        var places: [Int16] = []
        var text: [UInt8] = []
        var schemas = [root]
        // Messages may hold messages of their own type.
        var found = [root: 0]
        func place(_ schema: MessageSchema) -> Int {
            if let place = found[schema] { return place }
            schemas.append(schema)
            found[schema] = schemas.count - 1
            return schemas.count - 1
        }
        while shapes.count < schemas.count {
            let schema = schemas[shapes.count]
            let firstField = fields.count
            let firstNumber = places.count
            places += Array(repeating: -1, count: (schema.fields.last?.number ?? 0) + 1)
            for field in schema.fieldsInJSONOrder where field.json != nil || field.isInline {
                places[firstNumber + field.number] = Int16(fields.count - firstField)
                let start = text.count
                if let name = field.json { text += JSONValue.string(name).encoded + [UInt8(ascii: ":")] }
                fields.append(
                    Field(
                        kind: Kind(field.kind),
                        label: field.label,
                        inner: field.message.map(place) ?? -1,
                        name: start..<text.count,
                        isInline: field.isInline && field.message != nil,
                        isPointer: field.isPointer,
                        isLeftOut: field.isLeftOut,
                        isItems: schema.metadata == "list" && field.json == "items",
                        isTyped: MessageJSONEncoder.isTyped(field, in: schema)
                    )
                )
                text += repeatElement(0, count: -text.count & 15)
            }
            shapes.append(
                Shape(
                    fields: firstField..<fields.count,
                    numbers: firstNumber..<places.count,
                    form: JSONForm(schema)
                )
            )
        }
        self.shapes = shapes
        self.fields = fields
        self.places = places
        self.text = stride(from: 0, to: text.count, by: 16).map { SIMD16(text[$0..<$0 + 16]) }
        self.schemas = schemas
    }
}
