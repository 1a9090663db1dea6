/// Static size bounds for the values of a declared type.
package final class CELBounds: Sendable {
    /// The most that `size()` may come to; 0 where the type has none.
    package let sizeMax: UInt64
    /// Of a list's elements or a map's values.
    package let element: CELBounds?
    /// Of a map's keys.
    package let key: CELBounds?
    /// Of a record's fields, by their names in expressions.
    package let fields: [String: CELBounds]

    package init(
        sizeMax: UInt64,
        element: CELBounds? = nil,
        key: CELBounds? = nil,
        fields: [String: CELBounds] = [:]
    ) {
        self.sizeMax = sizeMax
        self.element = element
        self.key = key
        self.fields = fields
    }
}
