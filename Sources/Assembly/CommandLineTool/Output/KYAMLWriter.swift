internal import Core
internal import Documents
internal import KubernetesAPI

/// Writes KYAML, the subset of YAML in which brackets give the structure and every string is quoted (KEP-5295).
enum KYAMLWriter {
    /// The words that some reader of YAML takes for another type than a string.
    private static let reserved: TextSet = [
        "null", "true", "false", "t", "f", "y", "n", "yes", "no", "on", "off", "inf", "infinity", "nan",
    ]

    static func document(_ value: JSONValue) -> String { "---\n\(Self.text(value, indent: ""))\n" }

    private static func text(_ value: JSONValue, indent: String) -> String {
        let inner = indent + "  "
        switch value {
        case .string(let text): return Self.string(text, indent: inner)
        case .array(let elements) where elements.allSatisfy({ $0.object != nil || $0.array != nil }):
            return "[\(elements.map { Self.text($0, indent: indent) }.joined(separator: ", "))]"
        case .array(let elements):
            return "[\n\(elements.map { "\(inner)\(Self.text($0, indent: inner)),\n" }.joined())\(indent)]"
        case .object(let object) where !object.isEmpty:
            let lines = object.members.map { "\(inner)\(Self.key($0.key)): \(Self.text($0.value, indent: inner)),\n" }
            return "{\n\(lines.joined())\(indent)}"
        default: return value.text
        }
    }

    /// A key that begins with a digit is quoted, since it may be a number or a date.
    private static func key(_ key: String) -> String {
        func isWord(_ byte: UInt8) -> Bool { NameRules.isAlphanumeric(byte) || byte == UInt8(ascii: "_") }
        guard let first = key.utf8.first, let last = key.utf8.last, isWord(first), isWord(last),
            !NameRules.isDigit(first), key.utf8.allSatisfy({ isWord($0) || "-./".utf8.contains($0) }),
            !Self.reserved.contains(key.lowercased())
        else { return GoSyntax.quoted(key) }
        return key
    }

    /// Each line of a text gets a line of its own, in which a backslash protects leading white space.
    private static func string(_ text: String, indent: String) -> String {
        let lines = Self.parts(of: text, between: UInt8(ascii: "\n")).map { line in
            let pieces = Self.parts(of: line, between: UInt8(ascii: "\t")).map { piece in
                String(decoding: GoSyntax.quoted(piece).utf8.dropFirst().dropLast(), as: UTF8.self)
            }
            return pieces.joined(separator: "\t")
        }
        guard lines.count > 1 else { return "\"\(lines.joined())\"" }
        let ended = lines.dropLast().map { $0 + "\\n" } + lines.suffix(1).filter { !$0.isEmpty }
        let folded = ended.map { "\(indent)\($0.hasPrefix(" ") || $0.hasPrefix("\t") ? "\\" : " ")\($0)\\\n" }
        return "\"\\\n\(folded.joined())\(indent)\""
    }

    private static func parts(of text: String, between separator: UInt8) -> [String] {
        text.utf8.split(separator: separator, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }
}
