/// An addition to the schema of one field of a ``CustomResource``, for what a Swift type cannot express.
public struct FieldRule: Sendable {
    let path: String
    let change: @Sendable (inout DerivedSchema) -> Void

    /// Creates a rule.
    /// - Parameters:
    ///   - path: The field's names in JSON, separated by dots. `*` stands for the elements of an array or a dictionary,
    ///     as in `spec.ports.*.name`, and the empty path for the whole object.
    ///   - description: The text that `kubectl explain` shows.
    ///   - value: The value that the API server fills in if the field is absent.
    ///   - refine: A function that adds limits, a pattern, CEL rules or anything else to the field's schema.
    public init(
        _ path: String,
        description: String? = nil,
        default value: JSONValue? = .none,
        refine: @escaping @Sendable (inout APIExtensionsV1.JSONSchemaProps) -> Void = { _ in }
    ) {
        self.path = path
        self.change = { schema in
            if let description { schema.description = description }
            if let value { schema.default = APIExtensionsV1.JSON(raw: value.encoded) }
            refine(&schema)
        }
    }
}
