internal import ClientSession

/// Reads the bytes of a template from left to right.
struct TemplateScanner {
    private var rest: ArraySlice<UInt8>

    init(_ text: String) { self.rest = Array(text.utf8)[...] }

    var isAtEnd: Bool { self.rest.isEmpty }

    static func isSpace(_ byte: UInt8) -> Bool { " \t\r\n".utf8.contains(byte) }

    func isAt(_ text: String) -> Bool { self.rest.starts(with: text.utf8) }

    /// Consumes a text, and returns true, if it comes next.
    mutating func skip(_ text: String) -> Bool {
        guard self.isAt(text) else { return false }
        self.rest.removeFirst(text.utf8.count)
        return true
    }

    mutating func skipSpace() { _ = self.take(while: Self.isSpace) }

    mutating func take(while isTaken: (UInt8) -> Bool) -> String {
        let start = self.rest
        self.rest = start.drop(while: isTaken)
        return self.text(since: start)
    }

    /// Consumes all before a delimiter, or to the end.
    mutating func take(until delimiter: String) -> String {
        let start = self.rest
        while !self.isAtEnd, !self.isAt(delimiter) { self.rest.removeFirst() }
        return self.text(since: start)
    }

    /// Like `take(until:)`, where a delimiter in quotes does not count.
    mutating func takeOutsideQuotes(until delimiter: String) throws -> String {
        let start = self.rest
        while !self.isAtEnd, !self.isAt(delimiter) {
            if try self.takeQuoted() == nil { self.rest.removeFirst() }
        }
        return self.text(since: start)
    }

    /// Consumes a string literal with Go's escapes, and returns its value; nil if none comes next.
    mutating func takeQuoted() throws -> String? {
        guard let quote = self.rest.first, "\"'`".utf8.contains(quote) else { return nil }
        self.rest.removeFirst()
        var value: [UInt8] = []
        while let byte = self.rest.popFirst() {
            if byte == quote { return String(decoding: value, as: UTF8.self) }
            value += byte == UInt8(ascii: "\\") && quote != UInt8(ascii: "`") ? self.takeEscape() : [byte]
        }
        throw CommandError("unterminated quoted string")
    }

    private mutating func takeEscape() -> [UInt8] {
        for (mark, count, radix) in [("x", 2, 16), ("u", 4, 16), ("", 3, 8)] where self.isAt(mark) {
            let digits = self.rest.dropFirst(mark.utf8.count).prefix(count)
            guard
                let scalar = UInt32(String(decoding: digits, as: UTF8.self), radix: radix).flatMap(Unicode.Scalar.init)
            else { continue }
            self.rest = self.rest[digits.endIndex...]
            return mark == "u" ? Array(scalar.utf8) : [UInt8(truncatingIfNeeded: scalar.value)]
        }
        guard let letter = self.rest.popFirst() else { return [] }
        return [zip("nrt".utf8, "\n\r\t".utf8).first { $0.0 == letter }?.1 ?? letter]
    }

    private func text(since start: ArraySlice<UInt8>) -> String {
        String(decoding: start.dropLast(self.rest.count), as: UTF8.self)
    }
}
