/// A field that cannot be carried out, for an event or a condition.
struct FieldProblem: Error, Hashable, Sendable {
    /// The reason for a host, or a part of one, that somebody else has.
    static let hostConflict = "HostConflict"
    /// The reason for what a namespace has no room for.
    static let shareExceeded = "NamespaceShareExceeded"

    /// One word: the Gateway API's, where it has one.
    var reason: String
    /// Begins with the field's path.
    var message: String

    init(_ reason: String, at field: String, _ text: String) {
        self.reason = reason
        self.message = "\(field): \(String(decoding: text.utf8.prefix(700), as: UTF8.self))"
    }

    static func unsupported(_ field: String, _ text: String) -> FieldProblem {
        FieldProblem("UnsupportedValue", at: field, text)
    }
}
