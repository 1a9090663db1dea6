/// Escapes field names for CEL expressions (Kubernetes' `pkg/cel/escaping.go`). A name needs escaping if it is not a
/// CEL identifier or is a reserved word.
package enum CELFieldName {
    private static let words: Set<String> = [
        "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import",
        "let", "loop", "package", "namespace", "return", "var", "void", "while",
    ]

    /// Returns the escaped name; nil if the name cannot be escaped, so that expressions cannot access the field.
    package static func escaped(_ name: String) -> String? {
        if Self.words.contains(name) { return "__\(name)__" }
        var text = ""
        var rest = Substring(name)
        while let character = rest.popFirst() {
            switch character {
            case "_" where rest.first == "_":
                rest.removeFirst()
                text += "__underscores__"
            case ".": text += "__dot__"
            case "-": text += "__dash__"
            case "/": text += "__slash__"
            default: text.append(character)
            }
        }
        return Self.isIdentifier(text) ? text : nil
    }

    /// All names that reach a field: since Kubernetes 1.31 a reserved word needs no escaping.
    package static func spellings(_ name: String) -> [String] {
        guard let escaped = Self.escaped(name) else { return [] }
        return Self.words.contains(name) ? [escaped, name] : [escaped]
    }

    /// True if a name is a valid identifier without escaping.
    package static func isIdentifier(_ name: String) -> Bool {
        guard let first = name.utf8.first, !(0x30...0x39).contains(first) else { return false }
        return name.unicodeScalars.allSatisfy(RegexSet.words.contains)
    }
}
