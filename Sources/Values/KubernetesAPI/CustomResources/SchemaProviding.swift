/// A type that states its own schema, for use in a ``CustomResource``.
///
/// Adopt it where a schema cannot be derived: in an enum with associated values, or in a type whose `init(from:)`
/// refuses empty values or accepts several forms.
public protocol SchemaProviding: Decodable {
    /// The OpenAPI schema of the type's JSON.
    static var openAPISchema: APIExtensionsV1.JSONSchemaProps { get }
    /// Any value of the type. It stands in while the schema of an enclosing type is derived.
    static var placeholder: Self { get }
}
