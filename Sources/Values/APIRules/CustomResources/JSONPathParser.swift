internal import Documents

/// Reads the text of a `JSONPath`, as it stands between the braces of kubectl's templates.
struct JSONPathParser {
    private static let terminators: Set<Character> = [" ", "\t", "\r", "\n", ".", ",", "[", "]", "$", "@", "{", "}"]

    private var rest: Substring
    private var steps: [JSONPath.Step] = []

    /// Parses a path into steps; nil if the text is invalid.
    static func steps(_ text: Substring) -> [JSONPath.Step]? {
        var parser = Self(rest: text)
        while let first = parser.rest.first {
            guard parser.step(first) else { return nil }
        }
        return parser.steps
    }

    private static func path(_ text: some StringProtocol) -> JSONPath? {
        Self.steps(Substring(text)).map { JSONPath(steps: $0) }
    }

    private mutating func step(_ first: Character) -> Bool {
        if self.rest.hasPrefix("[?(") { return self.filter() }
        if self.rest.hasPrefix("..") { return self.descent() }
        switch first {
        // `@` and `$` both mean the current value, so they add no step.
        case " ", "@", "$": self.rest.removeFirst()
        case "[": return self.bracket()
        case "'", "\"": return self.quote(first)
        case ".":
            self.rest.removeFirst()
            self.member()
        case "+", "-", "0"..."9": return self.number()
        default:
            guard Self.isWord(first) else { return false }
            let word = self.take { !Self.terminators.contains($0) }
            self.steps.append(word == "true" || word == "false" ? .literal(.bool(word == "true")) : .word)
        }
        return true
    }

    private static func isWord(_ character: Character) -> Bool {
        character == "_" || character.isLetter || character.isNumber
    }

    private static func trimmed(_ text: Substring) -> Substring {
        var text = text.drop { $0 == " " }
        while text.last == " " { text.removeLast() }
        return text
    }

    /// Consumes the leading characters that match.
    private mutating func take(while isTaken: (Character) -> Bool) -> Substring {
        let taken = self.rest.prefix(while: isTaken)
        self.rest = self.rest.dropFirst(taken.count)
        return taken
    }

    /// Parses a member name. A backslash escapes the next character.
    private mutating func member() {
        var name = ""
        var isEscaped = false
        let text = self.take { character in
            guard isEscaped || !Self.terminators.contains(character) else { return false }
            isEscaped = !isEscaped && character == "\\"
            if !isEscaped { name.append(character) }
            return true
        }
        self.steps.append(text == "*" ? .all : .member(name))
    }

    private mutating func descent() -> Bool {
        guard self.steps.last != .descendants else { return false }
        self.rest = self.rest.dropFirst(2)
        self.steps.append(.descendants)
        if let next = self.rest.first, Self.isWord(next) { self.member() }
        return true
    }

    /// Parses brackets with a list index or slice, a quoted member name, or a union of these.
    private mutating func bracket() -> Bool {
        guard let end = self.rest.firstIndex(of: "]") else { return false }
        let text = self.rest[..<end].dropFirst()
        self.rest = self.rest[end...].dropFirst()
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        if parts.count > 1 {
            let paths = parts.compactMap { Self.path("[\(Self.trimmed($0))]") }
            self.steps.append(.union(paths))
            return paths.count == parts.count
        }
        if text.count > 1, text.first == "'", text.last == "'" {
            guard let steps = Self.steps(".\(text.dropFirst().dropLast())") else { return false }
            self.steps += steps
            return true
        }
        guard let slice = JSONPathSlice(text == "*" ? ":" : text) else { return false }
        self.steps.append(.slice(slice))
        return true
    }

    /// `[?(@.type=="Ready")]`, or `[?(@.type)]`.
    private mutating func filter() -> Bool {
        guard let end = self.endOfFilter() else { return false }
        let text = self.rest[..<end].dropFirst(3)
        self.rest = self.rest[end...].dropFirst()
        guard self.rest.first == "]" else { return false }
        self.rest.removeFirst()
        let isSign = { (character: Character) in "!<>=".contains(character) }
        guard let start = text.firstIndex(where: isSign) else {
            guard let path = Self.path(text) else { return false }
            self.steps.append(.existing(path))
            return true
        }
        let sign = text[start...].prefix(while: isSign)
        guard start > text.startIndex, sign.endIndex < text.endIndex else { return false }
        guard let left = Self.path(text[..<start]), let comparison = JSONPathComparison(rawValue: String(sign)),
            let right = Self.path(text[sign.endIndex...])
        else { return false }
        self.steps.append(.filter(left, comparison, right))
        return true
    }

    /// Returns the index of the unquoted parenthesis that closes the filter at the start of `rest`.
    private func endOfFilter() -> Substring.Index? {
        var quote: Character?
        var isEscaped = false
        return self.rest.unicodeScalars.indices.dropFirst(3).first { index in
            let character = Character(self.rest.unicodeScalars[index])
            defer { isEscaped = !isEscaped && character == "\\" }
            if let open = quote {
                if character == open, !isEscaped { quote = nil }
                return false
            }
            if character == "'" || character == "\"" { quote = character }
            return character == ")"
        }
    }

    private mutating func quote(_ quote: Character) -> Bool {
        self.rest.removeFirst()
        var value = ""
        var isEscaped = false
        _ = self.take { character in
            guard isEscaped || character != quote else { return false }
            isEscaped = !isEscaped && character == "\\"
            if !isEscaped { value.append(character) }
            return true
        }
        guard !self.rest.isEmpty else { return false }
        self.rest.removeFirst()
        self.steps.append(.literal(.string(value)))
        return true
    }

    private mutating func number() -> Bool {
        let text = self.take { "+-.0123456789".contains($0) }
        if let integer = Int64(text) {
            self.steps.append(.literal(.integer(integer)))
        } else {
            guard let number = Double(text) else { return false }
            self.steps.append(.literal(.double(number)))
        }
        return true
    }
}
