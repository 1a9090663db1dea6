/// A problem with a field that cannot be applied, reported in an event or a condition.
struct FieldProblem: Error, Hashable, Sendable {
    /// The reason for a host, or a part of one, that belongs to somebody else.
    static let hostConflict = "HostConflict"
    /// The reason for an object that exceeds its namespace's share.
    static let shareExceeded = "NamespaceShareExceeded"
    /// The reason for a field without effect, in an object that is served all the same.
    static let ignored = "FieldIgnored"
    /// The reason for an Ingress of a class that is not installed. It is no fault, so its event is not a warning.
    static let classSubstituted = "IngressClassSubstituted"

    /// The one-word reason, taken from the Gateway API if it defines one.
    var reason: String
    /// The message, which begins with the field's path.
    var message: String

    init(_ reason: String, at field: String, _ text: String) {
        self.reason = reason
        self.message = "\(field): \(String(decoding: text.utf8.prefix(700), as: UTF8.self))"
    }

    /// The same problem, for a guard without which an Ingress is not served.
    var closing: FieldProblem {
        var problem = self
        problem.message += "; all requests get 503"
        return problem
    }

    static func unsupported(_ field: String, _ text: String) -> FieldProblem {
        FieldProblem("UnsupportedValue", at: field, text)
    }
}
