/// An object with metadata, which can be sent to an API server and received from it.
///
/// To declare a type of your own, adopt ``CustomResource``, which implements these requirements.
public protocol APIObject: Sendable {
    /// The object's name, namespace, labels and annotations, and what the server records about it.
    var metadata: MetaV1.ObjectMeta { get set }

    /// Creates the object from the form in which clients and caches hold objects of every kind.
    /// - Throws: ``ObjectCodingError`` if the message is of another kind, or a field does not fit its property.
    init(decoding message: Message) throws(ObjectCodingError)

    /// Returns the object in the form in which clients and caches hold objects of every kind.
    /// - Throws: ``ObjectCodingError`` if a property has no JSON form, as an infinite number has none.
    func encoded() throws(ObjectCodingError) -> Message
}

extension APIObject {
    /// Returns the object as a manifest, in the form in which kubectl prints it.
    /// - Throws: The error of ``encoded()``.
    public func yaml() throws(ObjectCodingError) -> String { YAMLWriter.text(try self.encoded().jsonValue) }
}

extension APIObject where Self: TypedMessage {
    /// Creates a view of the message, which is first converted if it is unstructured.
    /// - Throws: ``ObjectCodingError`` if the message is of another kind, or a field does not fit its property.
    public init(decoding message: Message) throws(ObjectCodingError) {
        self.init(underlying: message.schema == Self.schema ? message : try message.converted(to: Self.schema))
    }

    /// Returns the underlying message, which cannot fail.
    public func encoded() -> Message { self.underlying }
}

extension Unstructured.Object: APIObject {}

extension Message {
    /// The kind of an object, be it built in or not.
    var objectKind: GroupVersionKind {
        self.unstructured.map { GroupVersionKind(apiVersion: $0.apiVersion, kind: $0.kind) } ?? self.schema.declaredKind
    }

    /// Converts between the unstructured form of an object and that of its built-in kind.
    fileprivate func converted(to schema: MessageSchema) throws(ObjectCodingError) -> Message {
        guard schema == Unstructured.Object.schema || schema.declaredKind == self.objectKind else {
            throw ObjectCodingError(self, reason: "it is not a \(schema.shortName) of \(schema.apiVersion)")
        }
        var decoder = MessageJSONDecoder()
        do {
            return try decoder.decode(self.jsonValue, as: schema)
        } catch {
            throw ObjectCodingError(self, reason: error.message)
        }
    }
}
