/// A field that cannot be carried out, for an event or a condition.
struct FieldProblem: Error, Hashable, Sendable {
    /// One word: the Gateway API's, where it has one.
    var reason: String
    /// Begins with the field's path.
    var message: String

    init(_ reason: String, at field: String, _ text: String) {
        self.reason = reason
        self.message = "\(field): \(text.prefix(400))"
    }

    static func unsupported(_ field: String, _ text: String) -> FieldProblem {
        FieldProblem("UnsupportedValue", at: field, text)
    }
}
