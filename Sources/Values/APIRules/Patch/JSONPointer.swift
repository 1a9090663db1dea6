/// A place in a JSON document (RFC 6901): `/spec/containers/0/image`.
struct JSONPointer: Hashable {
    var tokens: [String]

    /// Parses a pointer; nil if the text is invalid.
    init?(_ text: String) {
        guard text.isEmpty || text.hasPrefix("/") else { return nil }
        self.tokens = text.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map { token in
            // RFC 6901 §4: first ~1, then ~0, so that ~01 becomes ~1.
            token.replacing("~1", with: "/").replacing("~0", with: "~")
        }
    }
}
