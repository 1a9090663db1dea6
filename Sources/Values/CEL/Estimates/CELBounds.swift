/// Static size bounds for the values of a declared type.
package final class CELBounds: Sendable {
    /// The maximum result of `size()`; 0 for a type without a size.
    package let sizeMax: UInt64
    /// The bounds of a list's elements or a map's values.
    package let element: CELBounds?
    /// The bounds of a map's keys.
    package let key: CELBounds?
    /// The bounds of a record's fields, by their names in expressions.
    package let fields: [String: CELBounds]
    /// The bounds of every field that `fields` does not name.
    package let otherFields: CELBounds?

    package init(
        sizeMax: UInt64,
        element: CELBounds? = nil,
        key: CELBounds? = nil,
        fields: [String: CELBounds] = [:],
        otherFields: CELBounds? = nil
    ) {
        self.sizeMax = sizeMax
        self.element = element
        self.key = key
        self.fields = fields
        self.otherFields = otherFields
    }
}
