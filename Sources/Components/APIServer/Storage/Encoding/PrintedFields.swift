internal import APIRules
internal import Synchronization

/// Cuts the protobuf bytes of an object down to the fields that its table row may depend on.
struct PrintedFields: Sendable {
    private enum Treatment {
        case keep
        case drop
        case cut(PrintedFields)
    }

    /// The depth of a CronJob's containers. Some schemas contain themselves.
    private static let depthMax = 6
    private static let known = Mutex<[MessageSchema: PrintedFields]>([:])

    /// The treatments by field number. Later fields are kept.
    private var treatments: [Treatment] = []

    /// The printed fields of a kind that is stored as protobuf.
    static func of(_ schema: MessageSchema) -> PrintedFields {
        if let fields = Self.known.withLock({ $0[schema] }) { return fields }
        let fields = PrintedFields(schema, depth: 0)
        Self.known.withLock { $0[schema] = fields }
        return fields
    }

    private init(_ schema: MessageSchema, depth: Int) {
        for field in schema.fields {
            var treatment = Treatment.drop
            if Table.prints(field, of: schema) {
                guard depth < Self.depthMax, field.label != .map, let message = field.message else { continue }
                let inner = PrintedFields(message, depth: depth + 1)
                guard !inner.treatments.isEmpty else { continue }
                treatment = .cut(inner)
            }
            while self.treatments.count <= field.number { self.treatments.append(.keep) }
            self.treatments[field.number] = treatment
        }
    }

    /// Returns the message in a range of `bytes` without its other fields; nil if it is malformed.
    func cut(_ bytes: [UInt8], in range: Range<Int>) -> [UInt8]? {
        var cursor = ProtobufCursor(range)
        var start = range.lowerBound
        var result = [UInt8]()
        result.reserveCapacity(min(range.count, 512))
        while let field = cursor.next(in: bytes.span) {
            switch self.treatments.indices.contains(field.number) ? self.treatments[field.number] : .keep {
            case .keep: result += bytes[start..<field.content.upperBound]
            case .drop: break
            case .cut(let inner):
                guard let content = inner.cut(bytes, in: field.content) else { return nil }
                result.appendField(field.number, content)
            }
            start = field.content.upperBound
        }
        return cursor.isAtEnd ? result : nil
    }
}
