/// A regular expression in a subset of PCRE's syntax that is known to compile, so that none can break HAProxy's
/// configuration. A node reads it anew from its text, since it does not rely on the controller's checks.
///
/// The subset lacks back references, lookbehinds, recursion, Unicode properties and PCRE's verbs.
struct RoutingPattern: RawRepresentable, Hashable, Codable, Sendable {
    /// The limit on the `cost` of all patterns of one host, which are compiled into one expression.
    static let costPerHostMax = 60_000

    let rawValue: String
    /// The expression in printable ASCII without spaces, and without the names of its groups.
    let expression: String
    /// An upper bound on the compiled size in bytes; 0 for a pattern that cannot backtrack far.
    let cost: Int
    /// True if it has a shape that can take exponential time, such as `(a+)+`. Its time is limited all the same.
    let isAmbiguous: Bool

    init?(rawValue: String) { try? self.init(rawValue, at: "") }

    init(_ text: String, at field: String) throws(FieldProblem) {
        var reader = PatternReader(text, field: field)
        let size = try reader.read()
        self.rawValue = text
        self.expression = reader.output
        self.isAmbiguous = reader.isAmbiguous
        // A line of a map file holds 16 KiB, so a host's expressions may have 12 kB together.
        let length = 5 * (reader.output.utf8.count + 10)
        guard length <= Self.costPerHostMax else { throw .unsupported(field, "the regular expression is too long") }
        self.cost = reader.isLinear ? 0 : max(size, length, 300)
    }

    /// Returns the expression that matches just this text.
    static func escape(_ text: String) -> String {
        text.unicodeScalars.map { #"\.*+?()[]{}|^$"#.unicodeScalars.contains($0) ? "\\\($0)" : "\($0)" }.joined()
    }
}
