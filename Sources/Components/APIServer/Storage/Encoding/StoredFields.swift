internal import KubernetesAPI
internal import Wire

/// Reads the fields that selectors test from a stored object without decoding the rest, so that the objects that a list
/// filters out cost little.
enum StoredFields {
    private static let labels = MetaV1.ObjectMeta.schema.field(json: "labels")?.number

    /// Nil where the object is not stored as protobuf, or where its bytes are broken.
    static func labels(of value: [UInt8], _ schema: MessageSchema) -> [String: String]? {
        guard let envelope = StoredEnvelope(value), let metadata = schema.field(json: "metadata")?.number else {
            return nil
        }
        var labels: [String: String] = [:]
        var object = FieldScanner(envelope.raw)
        while let field = object.next(in: value.span) {
            guard field.number == metadata else { continue }
            var fields = FieldScanner(field.content)
            while let field = fields.next(in: value.span) {
                guard field.number == Self.labels else { continue }
                guard let (key, text) = Self.entry(value, field.content) else { return nil }
                labels[key] = text
            }
            guard fields.isAtEnd else { return nil }
        }
        return object.isAtEnd ? labels : nil
    }

    private static func entry(_ value: [UInt8], _ range: Range<Int>) -> (String, String)? {
        var (key, text) = ("", "")
        var entry = FieldScanner(range)
        while let part = entry.next(in: value.span) {
            guard let content = String(validating: value[part.content], as: UTF8.self) else { return nil }
            if part.number == 1 { key = content }
            if part.number == 2 { text = content }
        }
        return entry.isAtEnd ? (key, text) : nil
    }

    /// The text of a field, "" where it is not set. Nil where the object is not stored as protobuf, or where its bytes
    /// are broken.
    /// - Parameter path: the numbers of the fields from the top of the object to a field that holds text.
    static func text(of value: [UInt8], at path: MessagePath) -> String? {
        guard let envelope = StoredEnvelope(value) else { return nil }
        return Self.text(value, in: envelope.raw, path.numbers[...])
    }

    private static func text(_ value: [UInt8], in range: Range<Int>, _ numbers: ArraySlice<Int>) -> String? {
        guard let number = numbers.first else { return String(validating: value[range], as: UTF8.self) }
        var text = ""
        var fields = FieldScanner(range)
        while let field = fields.next(in: value.span) {
            guard field.number == number else { continue }
            guard let found = Self.text(value, in: field.content, numbers.dropFirst()) else { return nil }
            text = found
        }
        return fields.isAtEnd ? text : nil
    }
}
