internal import Core

/// Removes credentials from text that is to leave the machine. It does no I/O.
enum Redaction {
    static let placeholder = "[redacted]"
    /// Words that mark the value after `=` or `:` as secret if its name ends with one of them.
    private static let names = [
        "token", "password", "passwd", "secret", "key", "key-data", "authorization", "credentials",
    ]

    /// Returns the text without PEM blocks of private keys, URLs' user information and queries, JWTs, bootstrap tokens,
    /// and values with a secret's name.
    static func text(_ text: String) -> String {
        var isInKey = false
        return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            let isKey = isInKey || line.contains("-----BEGIN") && line.contains("PRIVATE KEY")
            // The lines of a key have no spaces, so one that was cut off does not hide the rest of the text.
            isInKey = isKey && !line.contains("-----END") && (line.contains("-----BEGIN") || !line.contains(": "))
            return isKey ? Self.placeholder : Self.line(Array(line.utf8))
        }.joined(separator: "\n")
    }

    private static func line(_ bytes: [UInt8]) -> String {
        var output = [UInt8]()
        var rest = bytes[...]
        var hidesNext = false
        var followsName = false
        while let first = rest.first {
            let isQuoted = hidesNext && output.last == UInt8(ascii: "\"") && !" :,".utf8.contains(first)
            let word = rest.prefix { isQuoted ? $0 != UInt8(ascii: "\"") : !Self.endsWord($0) }
            guard !word.isEmpty else {
                output.append(first)
                rest = rest.dropFirst()
                continue
            }
            rest = rest.dropFirst(word.count)
            let text = String(decoding: word, as: UTF8.self)
            let lower = text.lowercased()
            if ["bearer", "basic"].contains(lower) || text == ":" {
                hidesNext = text == ":" ? followsName : hidesNext || lower == "bearer"
                output += word
                continue
            }
            output += (hidesNext ? Self.placeholder : Self.word(text)).utf8
            // The name of a field of JSON is in quotes, and a flag has its value in the next word.
            followsName = !hidesNext && Self.isName(lower)
            let announces = (lower.hasSuffix(":") || lower.hasSuffix("=")) && Self.isName(String(lower.dropLast()))
            hidesNext = !hidesNext && announces || followsName && lower.hasPrefix("--")
        }
        return String(decoding: output, as: UTF8.self)
    }

    private static func endsWord(_ byte: UInt8) -> Bool {
        byte <= 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\\")
    }

    private static func isName(_ lowercased: String) -> Bool { Self.names.contains { lowercased.hasSuffix($0) } }

    private static func word(_ word: String) -> String {
        guard word.utf8.count > 4 else { return word }
        var word = word
        if let at = word.lastIndex(of: "@"), word[..<at].contains(":"), !word[at...].hasPrefix("@sha256:") {
            let start = word[..<at].firstRange(of: "://")?.upperBound ?? word.startIndex
            word = word[..<start] + Self.placeholder + word[at...]
        }
        // The query of a redirected download has its signature.
        if word.contains("://"), let query = word.firstIndex(of: "?") { word = word[...query] + Self.placeholder }
        for name in Self.names where word.contains("=") {
            let lower = Array(word.utf8.map { (65...90).contains($0) ? $0 + 32 : $0 })
            guard let end = lower.firstRange(of: Array("\(name)=".utf8))?.upperBound, end < lower.count else {
                continue
            }
            word = String(decoding: word.utf8.prefix(end), as: UTF8.self) + Self.placeholder
        }
        guard word.contains(".") else { return word }
        if let start = word.firstRange(of: "eyJ")?.lowerBound { return word[..<start] + Self.placeholder }
        // A bootstrap token is six and sixteen lower-case letters or digits around a dot.
        let runs = word.utf8.split { !((97...122).contains($0) || (48...57).contains($0) || $0 == UInt8(ascii: ".")) }
        for run in runs {
            let parts = run.split(separator: UInt8(ascii: "."))
            guard parts.map(\.count) == [6, 16] else { continue }
            word = word.replacing(String(decoding: parts[1], as: UTF8.self), with: Self.placeholder)
        }
        return word
    }
}
