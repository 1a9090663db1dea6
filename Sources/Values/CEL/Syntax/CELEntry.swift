/// An element of a list literal, or an entry of a map literal.
struct CELEntry: Sendable {
    /// The key of a map entry; nil in a list.
    var key: CELExpression?
    var value: CELExpression
    /// True if the entry is marked with `?`, so that it is included only if its optional has a value.
    var isOptional: Bool
}
