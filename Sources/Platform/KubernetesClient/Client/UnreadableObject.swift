/// The stand-in for an object that cannot even become a `Message`, such as a pod with NUL in a path, which
/// kube-apiserver accepts. It must not hold up the rest of its list or watch.
///
/// It travels as a `PartialObjectMetadata`, which fits no other type, with the object's identity and annotations that
/// no real object can have.
struct UnreadableObject {
    let kind: GroupVersionKind
    let error: ObjectCodingError

    /// Returns nil for any other message than a stand-in.
    init?(_ message: Message) {
        guard message.schema == MetaV1.PartialObjectMetadata.schema else { return nil }
        var metadata = ObjectMetadata.of(message)
        let notes = metadata.annotations
        guard let reason = notes[" reason"], let version = notes[" version"], let kind = notes[" kind"] else {
            return nil
        }
        metadata.annotations = [:]
        self.kind = GroupVersionKind(apiVersion: version, kind: kind)
        let object = Unstructured.Object {
            $0.apiVersion = version
            $0.kind = kind
            $0.metadata = metadata
        }
        self.error = ObjectCodingError(object.underlying, reason: reason)
    }

    static func standIn(json value: JSONValue, reason: String) -> Message {
        Self.standIn(apiVersion: value.text("apiVersion"), kind: value.text("kind"), reason: reason) {
            value.text("metadata.\($0.name)")
        }
    }

    /// Throws `error` unless it is only about the content of well-formed bytes.
    static func standIn(protobuf bytes: [UInt8], of schema: MessageSchema, after error: WireError) throws -> Message {
        guard error.code == .invalidString || error.code == .tooDeep, schema.metadata == "object" else {
            throw ClientError(.malformedResponse, "read \(error.message)")
        }
        let metadata = Self.field(ObjectMetadata.field, of: bytes[...])
        return Self.standIn(apiVersion: schema.apiVersion, kind: schema.shortName, reason: error.message) {
            String(decoding: Self.field($0.number, of: metadata), as: UTF8.self)
        }
    }

    private static func standIn(apiVersion: String, kind: String, reason: String, text: (FieldSchema) -> String)
        -> Message
    {
        var object = MetaV1.PartialObjectMetadata()
        object.metadata.annotations = [" reason": reason, " version": apiVersion, " kind": kind]
        for name in ["namespace", "name", "uid", "resourceVersion"] {
            guard let field = MetaV1.ObjectMeta.schema.field(json: name) else { continue }
            object.metadata.underlying[field.number] = text(field).nonEmpty.map(Value.string)
        }
        return object.underlying
    }

    /// Returns the first occurrence of a string or a message; empty if it is missing.
    private static func field(_ number: Int, of bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var cursor = ProtobufCursor(bytes.indices)
        while let field = cursor.next(from: { bytes[$0] }) {
            if field.number == number, field.hasLength { return bytes[field.content] }
        }
        return []
    }

    /// Decodes a message from the server, or throws the error that it stands in for.
    static func decode<T: APIObject>(_ message: Message, as type: T.Type = T.self) throws(ObjectCodingError) -> T {
        if let unreadable = Self(message) { throw unreadable.error }
        return try T(decoding: message)
    }
}
