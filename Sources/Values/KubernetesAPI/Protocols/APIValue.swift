/// A type of the Kubernetes API, such as a pod or one of its containers.
///
/// Its `Codable` form is the JSON of a manifest, so it can be a property of a ``CustomResource``. A field that is not
/// set reads as nil where Kubernetes tells absence from zero, and as an empty value elsewhere.
public protocol APIValue: TypedMessage, Codable, CustomDebugStringConvertible {}

extension APIValue {
    /// Decodes the value from its form in a manifest.
    /// - Throws: `DecodingError` if a field has the wrong type or format. Unknown fields are ignored.
    public init(from decoder: any Decoder) throws {
        let json = try JSONValue(from: decoder)
        var reader = MessageJSONDecoder()
        do {
            self.init(underlying: json.isNull ? Message(Self.schema) : try reader.decode(json, as: Self.schema))
        } catch {
            throw DecodingError.dataCorrupted(.init(codingPath: decoder.codingPath, debugDescription: error.message))
        }
    }

    /// Encodes the value in its form in a manifest.
    /// - Throws: The encoder's errors.
    public func encode(to encoder: any Encoder) throws { try self.underlying.jsonValue.encode(to: encoder) }

    /// The value as JSON text.
    public var debugDescription: String { String(decoding: self.json(), as: UTF8.self) }
}
