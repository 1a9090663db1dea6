/// The components of a URL or a relative reference (RFC 3986 §3), neither validated nor unescaped.
///
/// Any text can be split, and it is split by its UTF-8 bytes: a combining character cannot hide a delimiter.
package struct URLParts: Hashable, Sendable {
    /// The scheme in lower case; nil in a relative reference.
    package var scheme: String?
    /// The text before the last `@` of the authority.
    package var userInfo: String?
    /// The authority without the user information; nil if there is no `//`.
    package var hostAndPort: String?
    /// The path, which may be empty.
    package var path: String
    /// The text between `?` and the fragment.
    package var query: String?
    /// The text after `#`.
    package var fragment: String?

    /// Splits a text as the expression in RFC 3986 appendix B does.
    package init(_ text: String) {
        var rest = Array(text.utf8)[...]
        self.fragment = Self.cut(&rest, at: "#")
        self.query = Self.cut(&rest, at: "?")
        let slash = UInt8(ascii: "/")
        if let colon = rest.prefix(while: { $0 != slash }).firstIndex(of: UInt8(ascii: ":")), colon > 0 {
            let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
            self.scheme = String(decoding: rest[..<colon].map { capitals.contains($0) ? $0 | 0x20 : $0 }, as: UTF8.self)
            rest = rest[colon...].dropFirst()
        }
        if rest.starts(with: [slash, slash]) {
            var authority = rest.dropFirst(2).prefix { $0 != slash }
            rest = rest[authority.endIndex...]
            if let at = authority.lastIndex(of: UInt8(ascii: "@")) {
                self.userInfo = String(decoding: authority[..<at], as: UTF8.self)
                authority = authority[at...].dropFirst()
            }
            self.hostAndPort = String(decoding: authority, as: UTF8.self)
        }
        self.path = String(decoding: rest, as: UTF8.self)
    }

    /// Removes the first delimiter and all that follows it, and returns what followed.
    private static func cut(_ bytes: inout ArraySlice<UInt8>, at delimiter: Unicode.Scalar) -> String? {
        guard let index = bytes.firstIndex(of: UInt8(ascii: delimiter)) else { return nil }
        defer { bytes = bytes[..<index] }
        return String(decoding: bytes[index...].dropFirst(), as: UTF8.self)
    }
}
