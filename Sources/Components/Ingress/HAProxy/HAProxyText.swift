internal import Core
internal import KubernetesAPI

/// The escaping of HAProxy's configuration. Every string of a routing table goes through one of these functions, so
/// that no table, whoever wrote it, can add a word or a line.
enum HAProxyText {
    /// The punctuation that clients send in a path either as it is or percent-encoded.
    static let pathDelimiters = "/!$&'()*+,;=:@[]|^"

    /// Sanitizes the name of a host, a header field or a Service for use anywhere. Valid names are unchanged.
    static func name(_ text: String) -> String {
        let kept = text.utf8.map { Self.isPlain($0) ? $0 : UInt8(ascii: "_") }
        return kept.isEmpty ? "_" : String(decoding: kept, as: UTF8.self)
    }

    /// True if `name` leaves the text as it is.
    static func isName(_ text: String) -> Bool { Self.name(text) == text }

    /// Percent-encodes a path as clients send it. The result has no white space, so it can be a key of a map file.
    static func path(_ text: String) -> String {
        PercentEncoding.encode(text, keeping: Self.pathDelimiters + "%")
    }

    /// Returns a rule's path in the form that `txn.path` has.
    static func matchedPath(_ text: String) -> String { Self.normalizingEscapes(in: Self.path(text)) }

    /// Decodes the percent-escapes that `txn.path` never has, and writes the others in upper case.
    /// - Parameter spell: returns the text for a decoded character.
    static func normalizingEscapes(in text: String, spell: (String) -> String = { $0 }) -> String {
        guard text.contains("%") else { return text }
        let pieces = text.split(separator: "%", omittingEmptySubsequences: false)
        return pieces.dropFirst().reduce(into: String(pieces[0])) { result, piece in
            let digits = piece.prefix(2).filter(\.isHexDigit)
            guard digits.count == 2, let byte = UInt8(digits, radix: 16) else { return result += "%\(piece)" }
            let isDecoded = Self.isPlain(byte) || (Self.pathDelimiters + "~").utf8.contains(byte)
            result += isDecoded ? spell("\(Unicode.Scalar(byte))") : "%" + digits.uppercased()
            result += piece.dropFirst(2)
        }
    }

    /// Escapes text as one word that expands to the text itself in a log format, which is the syntax of rules' values.
    static func literal(_ text: String) -> String {
        let parts = text.utf8.filter { $0 >= 0x20 && $0 != 0x7F }.map { byte in
            if byte == UInt8(ascii: "%") { return "%%" }
            return Self.isPlain(byte) || byte == UInt8(ascii: "/")
                ? String(Unicode.Scalar(byte)) : "\\x" + Hexadecimal.encode([byte])
        }
        return parts.isEmpty ? "%[str()]" : parts.joined()
    }

    /// Returns the regular expression for just this text, which can stand in a map file or between single quotes.
    static func pattern(matching text: String) -> String {
        text.utf8.map { byte in
            Self.isPlain(byte) && byte != UInt8(ascii: ".")
                ? "\(Unicode.Scalar(byte))" : "\\x" + Hexadecimal.encode([byte])
        }.joined()
    }

    /// The end of an ACL that matches just these bytes.
    static func equals(_ text: String) -> String {
        text.isEmpty ? "-m len 0" : "-m bin " + Hexadecimal.encode(text.utf8)
    }

    private static func isPlain(_ byte: UInt8) -> Bool { NameRules.isAlphanumeric(byte) || "-_.".utf8.contains(byte) }
}
