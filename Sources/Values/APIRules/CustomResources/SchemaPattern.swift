internal import CEL

/// The regular expression of a schema, compiled once.
struct SchemaPattern: Sendable {
    private let expression: LinearRegex

    init?(_ text: String) {
        guard let expression = try? LinearRegex(text) else { return nil }
        self.expression = expression
    }

    /// Returns true if the text matches; false if it does not or if matching exceeds the step limit.
    func matches(_ value: String) -> Bool { self.expression.isFound(in: value) ?? false }

    /// The syntax error in a regular expression; nil if it is valid.
    static func problem(in text: String) -> String? {
        do throws(RegexSyntaxError) {
            _ = try LinearRegex(text)
            return nil
        } catch {
            return "\(error)"
        }
    }
}
