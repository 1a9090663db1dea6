internal import Core
internal import KubernetesAPI

/// The parser of a `RoutingPattern`.
struct PatternReader {
    /// The properties of an atom or a group.
    private struct Piece {
        var size = 2
        var isGroup = false
        var isRepeatable = true
        /// True if repeating it could match one text in many ways.
        var isElastic = false
    }

    private static let bytesMax = 4096
    private static let sizeMax = 20_000
    private static let depthMax = 16
    private static let countMax = 1000
    private static let classNames = ["alnum", "alpha", "digit", "lower", "punct", "space", "upper", "word", "xdigit"]

    private(set) var output = ""
    private(set) var isAmbiguous = false
    private let text: String
    private let field: String
    private var rest: ArraySlice<UInt8>
    private var choices = 0
    private var scansAhead = false

    /// True if it has only a few choices, and repeats nothing but a character at its end.
    var isLinear: Bool { self.choices <= 3 && !self.scansAhead }

    init(_ text: String, field: String) {
        self.text = text
        self.field = field
        self.rest = ArraySlice(text.utf8)
    }

    /// Reads the whole text, and returns an upper bound on its compiled size.
    mutating func read() throws(FieldProblem) -> Int {
        guard self.rest.count <= Self.bytesMax else { throw self.problem("it is too long") }
        let whole = try self.alternatives(depth: 0)
        guard self.rest.isEmpty else { throw self.problem("a ( is missing") }
        return whole.size
    }

    private func problem(_ reason: String) -> FieldProblem {
        .unsupported(self.field, "\"\(self.text.prefix(200))\" is not a supported regular expression: \(reason)")
    }

    /// Copies a text to the output if it comes next.
    private mutating func take(_ text: String) -> Bool {
        guard self.rest.starts(with: text.utf8) else { return false }
        self.rest.removeFirst(text.utf8.count)
        self.output += text
        return true
    }

    private mutating func take(oneOf texts: [String]) -> Bool { texts.contains { self.take($0) } }

    private mutating func alternatives(depth: Int) throws(FieldProblem) -> Piece {
        guard depth <= Self.depthMax else { throw self.problem("its groups nest too deeply") }
        var group = Piece(size: 10, isGroup: true)
        var starts = Set<UInt8?>()
        while true {
            if !starts.insert(self.rest.first).inserted { group.isElastic = true }
            var hasFixedPart = false
            var hasElasticPart = false
            while let first = self.rest.first, !"|)".utf8.contains(first) {
                var piece = try self.atom(depth: depth)
                let isRepeated = try self.repetition(of: &piece)
                if isRepeated || piece.isElastic { hasElasticPart = true } else { hasFixedPart = true }
                if isRepeated, first == UInt8(ascii: ".") { group.isElastic = true }
                group.size += piece.size
                guard group.size <= Self.sizeMax else { throw self.problem("it is too large") }
            }
            if hasElasticPart, !hasFixedPart { group.isElastic = true }
            guard self.take("|") else { return group }
            self.choices += 1
            group.size += 3
        }
    }

    private mutating func atom(depth: Int) throws(FieldProblem) -> Piece {
        if self.take(oneOf: ["^", "$", "\\b", "\\B", "(?i)", "(?-i)"]) { return Piece(isRepeatable: false) }
        if self.take(".") || self.takeShorthand() { return Piece() }
        if self.take("[") { return try self.characterClass() }
        guard self.take("(") else {
            guard self.rest.first.map("*+?".utf8.contains) == false else {
                throw self.problem("a *, + or ? has nothing to repeat, or begins an unknown kind of group")
            }
            _ = try self.character()
            return Piece()
        }
        let looksAhead = self.take(oneOf: ["?=", "?!"])
        if looksAhead {
            self.scansAhead = true
        } else if let opening = ["?<", "?P<"].first(where: { self.rest.starts(with: $0.utf8) }) {
            self.rest = self.rest.dropFirst(opening.utf8.count).drop(while: Self.isOfWord)
            guard self.rest.popFirst() == UInt8(ascii: ">") else { throw self.problem("it has a lookbehind") }
        } else {
            _ = self.take(oneOf: ["?:", "?i:", "?-i:"])
        }
        var group = try self.alternatives(depth: depth + 1)
        guard self.take(")") else { throw self.problem("a ) is missing") }
        group.isRepeatable = !looksAhead
        return group
    }

    /// Reads the quantifier of a piece; returns false if it has none.
    private mutating func repetition(of piece: inout Piece) throws(FieldProblem) -> Bool {
        guard piece.isRepeatable else { return false }
        var copies = 1
        if self.take("?") {
            self.choices += 1
        } else {
            if !self.take(oneOf: ["*", "+"]) {
                guard let count = try self.count() else { return false }
                copies = count + 1
            }
            let isLast = self.rest.allSatisfy { $0 == UInt8(ascii: ")") }
            if piece.isGroup || !isLast { self.scansAhead = true }
            if piece.isElastic { self.isAmbiguous = true }
        }
        _ = self.take("?")
        // PCRE compiles a counted group into that many copies.
        piece.size = (piece.size + 10) * (piece.isGroup ? copies : 1)
        return true
    }

    /// Reads `{n}`, `{n,}` or `{n,m}`, and returns the greatest number. Any other brace is an ordinary character.
    private mutating func count() throws(FieldProblem) -> Int? {
        guard self.rest.first == UInt8(ascii: "{") else { return nil }
        let inner = String(decoding: self.rest.dropFirst().prefix(while: "0123456789,".utf8.contains), as: UTF8.self)
        let parts = inner.split(separator: ",", omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.first?.isEmpty == false, self.take("{\(inner)}") else { return nil }
        let numbers = parts.filter { !$0.isEmpty }.map { Int($0) ?? .max }
        guard numbers == numbers.sorted(), numbers.allSatisfy({ $0 <= Self.countMax }) else {
            throw self.problem("the counts of {\(inner)} must ascend, to \(Self.countMax) at most")
        }
        return numbers.last
    }

    private mutating func characterClass() throws(FieldProblem) -> Piece {
        _ = self.take("^")
        repeat {
            if self.takeShorthand() || self.take(oneOf: Self.classNames.map { "[:\($0):]" }) { continue }
            let low = try self.character()
            guard !self.rest.starts(with: "-]".utf8), self.take("-") else { continue }
            guard try low <= self.character() else { throw self.problem("a range is out of order") }
        } while !self.take("]")
        return Piece(size: 40)
    }

    private mutating func takeShorthand() -> Bool {
        self.rest.first == UInt8(ascii: "\\") && self.take(oneOf: ["\\d", "\\D", "\\s", "\\S", "\\w", "\\W"])
    }

    /// Reads one literal byte, and writes it in a form that has no other meaning anywhere.
    private mutating func character() throws(FieldProblem) -> UInt8 {
        guard var byte = self.rest.popFirst() else { throw self.problem("a ] is missing") }
        if byte == UInt8(ascii: "\\") {
            guard let next = self.rest.popFirst(), !Self.isOfWord(next) || next == UInt8(ascii: "_") else {
                throw self.problem(#"a \ may precede only punctuation, or one of b, B, d, D, s, S, w and W"#)
            }
            byte = next
        }
        let isPlain = Self.isOfWord(byte) || byte == UInt8(ascii: "/")
        self.output += isPlain ? String(Unicode.Scalar(byte)) : "\\x" + Hexadecimal.encode([byte])
        return byte
    }

    private static func isOfWord(_ byte: UInt8) -> Bool { NameRules.isAlphanumeric(byte) || byte == UInt8(ascii: "_") }
}
