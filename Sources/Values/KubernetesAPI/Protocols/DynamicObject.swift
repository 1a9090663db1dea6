/// An object of any kind, whose fields are read and written as JSON. It keeps all of them.
public struct DynamicObject: APIObject, Hashable {
    private var object: Unstructured.Object

    /// Creates an object that has only a kind and metadata.
    public init(apiVersion: String, kind: String, metadata: MetaV1.ObjectMeta = MetaV1.ObjectMeta()) {
        self.object = Unstructured.Object {
            $0.apiVersion = apiVersion
            $0.kind = kind
            $0.metadata = metadata
        }
    }

    /// Creates an object from a manifest.
    /// - Throws: ``JSONError`` if `apiVersion` or `kind` is missing, or the metadata are malformed.
    public init(json: JSONValue) throws(JSONError) {
        var decoder = MessageJSONDecoder()
        self.object = Unstructured.Object(underlying: try decoder.decode(json, as: Unstructured.Object.schema))
        guard !self.apiVersion.isEmpty, !self.kind.isEmpty else {
            throw JSONError(code: .type, message: "the object \"\(self.metadata.name)\" needs an apiVersion and a kind")
        }
    }

    /// Creates the dynamic form of a typed object.
    /// - Throws: ``ObjectCodingError`` if a property of the object has no JSON form.
    public init(_ object: some APIObject) throws(ObjectCodingError) { try self.init(decoding: object.encoded()) }

    /// Creates the object from a message of any kind.
    /// - Throws: ``ObjectCodingError`` if the message's JSON form is not that of an object with metadata.
    public init(decoding message: Message) throws(ObjectCodingError) {
        self.object = try Unstructured.Object(decoding: message)
    }

    /// Returns the objects of a YAML or JSON text, in which `---` separates documents.
    /// - Throws: ``JSONError`` if the text is neither YAML nor JSON, or a document is not an object with a kind.
    public static func all(inYAML text: String) throws(JSONError) -> [DynamicObject] {
        let documents: [JSONValue]
        do {
            documents = try YAMLReader.documents(Array(text.utf8))
        } catch {
            throw JSONError(code: .syntax, message: error.message)
        }
        return try documents.filter { !$0.isNull }.map(DynamicObject.init(json:))
    }

    public func encoded() -> Message { self.object.underlying }

    /// Returns the object as a value of its Swift type.
    /// - Throws: ``ObjectCodingError`` if the object is of another kind, or a field does not fit its property.
    public func decoded<Object: APIObject>(as type: Object.Type) throws(ObjectCodingError) -> Object {
        try Object(decoding: self.encoded())
    }

    /// The group and version: `apps/v1`.
    public var apiVersion: String {
        get { self.object.apiVersion }
        set { self.object.apiVersion = newValue }
    }

    /// The kind: `Deployment`.
    public var kind: String {
        get { self.object.kind }
        set { self.object.kind = newValue }
    }

    public var metadata: MetaV1.ObjectMeta {
        get { self.object.metadata }
        set { self.object.metadata = newValue }
    }

    /// The group, version and kind.
    public var groupVersionKind: GroupVersionKind { self.object.underlying.objectKind }

    /// The whole object.
    public var json: JSONValue { self.object.json }

    /// The value at a path of field names, as in `object["spec", "replicas"]`; nil if there is none.
    ///
    /// Setting a value creates the objects on its path, and setting nil removes the field.
    /// - Precondition: ``apiVersion``, ``kind`` and ``metadata`` are set through their own properties.
    public subscript(field: String, path: String...) -> JSONValue? {
        get { path.reduce(Self.isTyped(field) ? self.json[field] : self.object[member: field]) { $0?[$1] } }
        set {
            precondition(!Self.isTyped(field), "\(field) must be set through the property of that name")
            self.object[member: field] = Self.replacing(path[...], in: self.object[member: field], with: newValue)
        }
    }

    static func isTyped(_ field: String) -> Bool { field == "apiVersion" || field == "kind" || field == "metadata" }

    private static func replacing(_ path: ArraySlice<String>, in old: JSONValue?, with new: JSONValue?) -> JSONValue? {
        guard let name = path.first else { return new }
        guard var object = old?.object ?? new.map({ _ in JSONObject() }) else { return old }
        object[name] = Self.replacing(path.dropFirst(), in: object[name], with: new)
        return .object(object)
    }
}

extension DynamicObject: Codable, CustomDebugStringConvertible {
    /// Decodes a manifest.
    /// - Throws: The decoder's errors, and those of ``init(json:)``.
    public init(from decoder: any Decoder) throws { try self.init(json: JSONValue(from: decoder)) }

    /// Encodes the object as a manifest.
    /// - Throws: The encoder's errors.
    public func encode(to encoder: any Encoder) throws { try self.json.encode(to: encoder) }

    /// The object as JSON text.
    public var debugDescription: String { self.json.text }
}
