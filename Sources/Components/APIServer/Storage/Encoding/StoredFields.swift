internal import APIRules
internal import Documents
internal import KubernetesAPI

/// Reads the fields that selectors test from a stored object without decoding the rest, so that the objects that a list
/// filters out cost little.
enum StoredFields {
    /// The metadata without a resource version; nil if the whole object must be decoded to tell.
    static func metadata(of value: [UInt8]) -> Message? {
        guard let raw = StoredEnvelope.places(in: value.span)?.raw else {
            var decoder = MessageJSONDecoder()
            guard let json = StoredJSON.value(at: ["metadata"], in: value) else { return nil }
            return try? decoder.decode(json, as: MetaV1.ObjectMeta.schema)
        }
        return Self.metadataBytes(of: value, in: raw).flatMap { try? Message(MetaV1.ObjectMeta.schema, protobuf: $0) }
    }

    /// The JSON text of the metadata of the protobuf message in `raw`; nil if the object must be decoded to tell.
    static func metadataText(of value: [UInt8], in raw: Range<Int>, revision: Int64) -> [UInt8]? {
        // The first two bytes of the suffix open the metadata.
        let version = Array(StoredEnvelope.resourceVersionSuffix(revision).dropFirst(2))
        return Self.metadataBytes(of: value, in: raw).flatMap {
            ProtobufJSONEncoder.encode(MetaV1.ObjectMeta.schema, $0[...], appending: version, withTypeMeta: false)
        }
    }

    private static func metadataBytes(of value: [UInt8], in raw: Range<Int>) -> [UInt8]? {
        var object = ProtobufCursor(raw)
        var bytes = [UInt8]()
        while let field = object.next(in: value.span) {
            if field.number == FieldNumber.PartialObjectMetadata.metadata { bytes += value[field.content] }
        }
        return object.isAtEnd ? bytes : nil
    }

    /// The labels; nil if the whole object must be decoded to tell.
    static func labels(of value: [UInt8]) -> [String: String]? {
        guard let raw = StoredEnvelope.places(in: value.span)?.raw else { return Self.labels(ofJSON: value) }
        var labels: [String: String] = [:]
        var object = ProtobufCursor(raw)
        while let field = object.next(in: value.span) {
            guard field.number == FieldNumber.PartialObjectMetadata.metadata else { continue }
            var fields = ProtobufCursor(field.content)
            while let field = fields.next(in: value.span) {
                guard field.number == FieldNumber.ObjectMeta.labels else { continue }
                guard let (key, text) = Self.entry(value, field.content) else { return nil }
                labels[key] = text
            }
            guard fields.isAtEnd else { return nil }
        }
        return object.isAtEnd ? labels : nil
    }

    private static func labels(ofJSON value: [UInt8]) -> [String: String]? {
        guard let json = StoredJSON.value(at: ["metadata", "labels"], in: value) else { return nil }
        guard let members = json.object else { return json == .null ? [:] : nil }
        var labels: [String: String] = [:]
        for member in members {
            guard let text = member.value.string else { return nil }
            labels[member.key] = text
        }
        return labels
    }

    private static func entry(_ value: [UInt8], _ range: Range<Int>) -> (String, String)? {
        var key = ""
        var text = ""
        var entry = ProtobufCursor(range)
        while let part = entry.next(in: value.span) {
            guard let content = String(validating: value[part.content], as: UTF8.self) else { return nil }
            if part.number == FieldNumber.MapEntry.key { key = content }
            if part.number == FieldNumber.MapEntry.value { text = content }
        }
        return entry.isAtEnd ? (key, text) : nil
    }

    /// The text of a field, "" where it is not set. Nil where the object is not stored as protobuf, or where its bytes
    /// are broken.
    /// - Parameter path: the numbers of the fields from the top of the object to a field that holds text.
    static func text(of value: [UInt8], at path: MessagePath) -> String? {
        guard let raw = StoredEnvelope.places(in: value.span)?.raw else { return nil }
        return Self.text(value, in: raw, path.numbers[...])
    }

    private static func text(_ value: [UInt8], in range: Range<Int>, _ numbers: ArraySlice<Int>) -> String? {
        guard let number = numbers.first else { return String(validating: value[range], as: UTF8.self) }
        var text = ""
        var fields = ProtobufCursor(range)
        while let field = fields.next(in: value.span) {
            guard field.number == number else { continue }
            guard let found = Self.text(value, in: field.content, numbers.dropFirst()) else { return nil }
            text = found
        }
        return fields.isAtEnd ? text : nil
    }
}
