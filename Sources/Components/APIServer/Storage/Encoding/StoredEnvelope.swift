internal import KubernetesAPI

/// Finds the object inside of its `k8s\0` envelope without decoding it, and wraps bytes anew.
///
/// `ObjectEnvelope` is the same for messages; this one is for the paths on which bytes pass through.
struct StoredEnvelope: Hashable {
    var apiVersion = ""
    var kind = ""
    /// The object's byte range within the envelope.
    var raw: Range<Int>

    /// Nil when there is no envelope, or a broken one.
    init?(_ bytes: [UInt8]) {
        guard let places = Self.places(in: bytes.span) else { return nil }
        self.raw = places.raw
        var cursor = ProtobufCursor(places.typeMeta)
        while let part = cursor.next(in: bytes.span) {
            let text = String(decoding: bytes[part.content], as: UTF8.self)
            if part.number == FieldNumber.TypeMeta.apiVersion { self.apiVersion = text }
            if part.number == FieldNumber.TypeMeta.kind { self.kind = text }
        }
        guard cursor.isAtEnd else { return nil }
    }

    /// The byte ranges of an envelope's `typeMeta` and `raw`; nil if the envelope is missing or malformed.
    static func places(in bytes: Span<UInt8>) -> (typeMeta: Range<Int>, raw: Range<Int>)? {
        let start = ObjectEnvelope.prefix.count
        guard bytes.count >= start else { return nil }
        for (index, byte) in ObjectEnvelope.prefix.enumerated() where bytes[index] != byte { return nil }
        var places = (typeMeta: start..<start, raw: bytes.count..<bytes.count)
        var cursor = ProtobufCursor(start..<bytes.count)
        while let field = cursor.next(in: bytes) {
            if field.number == FieldNumber.Unknown.typeMeta { places.typeMeta = field.content }
            if field.number == FieldNumber.Unknown.raw { places.raw = field.content }
        }
        return cursor.isAtEnd ? places : nil
    }

    /// An object's bytes in an envelope. `suffix` is appended to them: by protobuf's rules its fields add to, or
    /// replace, those before.
    static func wrap(
        _ raw: ArraySlice<UInt8>,
        appending suffix: [UInt8] = [],
        apiVersion: String,
        kind: String
    ) -> [UInt8] {
        let count = raw.count + suffix.count
        let head = Self.head(count: count, apiVersion: apiVersion, kind: kind)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(head.count + count + Self.tail.count)
        bytes.append(contentsOf: head)
        bytes.append(contentsOf: raw)
        bytes.append(contentsOf: suffix)
        bytes.append(contentsOf: Self.tail)
        return bytes
    }

    /// The envelope header for an object of `count` bytes.
    static func head(count: Int, apiVersion: String, kind: String) -> [UInt8] {
        var typeMeta: [UInt8] = []
        typeMeta.appendField(FieldNumber.TypeMeta.apiVersion, Array(apiVersion.utf8))
        typeMeta.appendField(FieldNumber.TypeMeta.kind, Array(kind.utf8))
        var bytes = ObjectEnvelope.prefix
        bytes.appendField(FieldNumber.Unknown.typeMeta, typeMeta)
        bytes.append(UInt8(FieldNumber.Unknown.raw << 3 | 2))
        bytes.appendVarint(UInt64(count))
        return bytes
    }

    /// The envelope trailer: empty `contentEncoding` and `contentType`.
    static let tail: [UInt8] = {
        var bytes: [UInt8] = []
        bytes.appendField(FieldNumber.Unknown.contentEncoding, [])
        bytes.appendField(FieldNumber.Unknown.contentType, [])
        return bytes
    }()

    /// Fields that, appended to an object's bytes, set its `metadata.resourceVersion` and leave all else as it is.
    static func resourceVersionSuffix(_ revision: Int64) -> [UInt8] {
        // A revision has 19 digits at most: both lengths are one byte.
        var suffix = [UInt8](repeating: 0, count: Self.resourceVersionSuffixCount(revision))
        suffix[1] = UInt8(suffix.count - 2)
        suffix[0] = UInt8(FieldNumber.PartialObjectMetadata.metadata << 3 | 2)
        suffix[3] = UInt8(suffix.count - 4)
        suffix[2] = UInt8(FieldNumber.ObjectMeta.resourceVersion << 3 | 2)
        var rest = revision.magnitude
        for index in (4..<suffix.count).reversed() {
            suffix[index] = UInt8(ascii: "0") + UInt8(rest % 10)
            rest /= 10
        }
        return suffix
    }

    /// The length of `resourceVersionSuffix`.
    static func resourceVersionSuffixCount(_ revision: Int64) -> Int {
        revision < 10 ? 5 : 1 + Self.resourceVersionSuffixCount(revision / 10)
    }
}

extension [UInt8] {
    /// A length-delimited protobuf field.
    mutating func appendField(_ number: Int, _ content: [UInt8]) {
        self.appendVarint(UInt64(number) << 3 | 2)
        self.appendVarint(UInt64(content.count))
        self.append(contentsOf: content)
    }
}
