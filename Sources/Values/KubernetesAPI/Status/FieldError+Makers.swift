extension FieldError {
    /// A string or an open enum.
    package typealias Text = CustomStringConvertible & ExpressibleByStringLiteral

    /// A `Required` error: the field is missing.
    package static func required(_ field: FieldPath, _ detail: String = "") -> FieldError {
        FieldError(.required, field, nil, detail)
    }

    /// An `Invalid` error that shows the value.
    package static func invalid(_ field: FieldPath, _ value: BadValue, _ detail: String) -> FieldError {
        FieldError(.invalid, field, value, detail)
    }

    /// An `Invalid` error that shows a string value.
    package static func invalid(_ field: FieldPath, _ value: some Text, _ detail: String) -> FieldError {
        FieldError(.invalid, field, .string(value.description), detail)
    }

    /// An `Invalid` error without the value, for cases where showing it would not help.
    package static func invalid(_ field: FieldPath, _ detail: String) -> FieldError {
        FieldError(.invalid, field, nil, detail)
    }

    /// - Parameter supported: the valid values, in the order that the message lists them.
    package static func notSupported<Value: Text>(_ field: FieldPath, _ value: Value, _ supported: [Value])
        -> FieldError
    {
        .notSupported(field, .string(value.description), supported.map(\.description))
    }

    /// - Parameter supported: the valid values, in the order that the message lists them.
    package static func notSupported(_ field: FieldPath, _ value: BadValue, _ supported: [String]) -> FieldError {
        let list = supported.map(GoSyntax.quoted).joined(separator: ", ")
        return FieldError(.notSupported, field, value, supported.isEmpty ? "" : "supported values: \(list)")
    }

    /// A `NotFound` error: the value refers to something that does not exist.
    package static func notFound(_ field: FieldPath, _ value: String) -> FieldError {
        FieldError(.notFound, field, .string(value), "")
    }

    /// A `Duplicate` error: the value already occurs elsewhere.
    package static func duplicate(_ field: FieldPath, _ value: BadValue) -> FieldError {
        FieldError(.duplicate, field, value, "")
    }

    /// A `Forbidden` error: the field may not be set here, or not to this value.
    package static func forbidden(_ field: FieldPath, _ detail: String) -> FieldError {
        FieldError(.forbidden, field, nil, detail)
    }

    /// The value has too many bytes; the message does not show it.
    package static func tooLong(_ field: FieldPath, max: Int) -> FieldError {
        FieldError(.tooLong, field, nil, "may not be more than \(max) byte\(max == 1 ? "" : "s")")
    }

    /// The list has too many elements.
    package static func tooMany(_ field: FieldPath, count: Int, max: Int) -> FieldError {
        FieldError(.tooMany, field, .integer(count), "must have at most \(max) item\(max == 1 ? "" : "s")")
    }

    /// The value is of another type than the field.
    package static func typeInvalid(_ field: FieldPath, _ value: BadValue, _ detail: String) -> FieldError {
        FieldError(.typeInvalid, field, value, detail)
    }
}
