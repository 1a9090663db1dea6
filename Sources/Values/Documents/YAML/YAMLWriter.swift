internal import Core

/// Writes YAML as kubectl prints it: sorted keys, two spaces per level, and list items at the indentation of their key.
package enum YAMLWriter {
    package static func text(_ value: JSONValue) -> String {
        var out = ""
        switch value {
        case .object(let object) where !object.isEmpty: Self.object(object, indent: 0, &out)
        case .array(let elements) where !elements.isEmpty: Self.array(elements, indent: 0, &out)
        default: out = Self.scalar(value, indent: 0) + "\n"
        }
        return out
    }

    private static func object(_ object: JSONObject, indent: Int, _ out: inout String) {
        for (index, member) in object.sorted(by: { YAMLKeyOrder.isBefore($0.key, $1.key) }).enumerated() {
            if index > 0 || !out.hasSuffix("- ") { out += String(repeating: " ", count: indent) }
            out += Self.key(member.key, indent: indent) + ":"
            Self.member(member.value, indent: indent, &out)
        }
    }

    private static func member(_ value: JSONValue, indent: Int, _ out: inout String) {
        switch value {
        case .object(let object) where !object.isEmpty:
            out += "\n"
            Self.object(object, indent: indent + 2, &out)
        case .array(let elements) where !elements.isEmpty:
            out += "\n"
            Self.array(elements, indent: indent, &out)
        default: out += " " + Self.scalar(value, indent: indent) + "\n"
        }
    }

    private static func array(_ elements: [JSONValue], indent: Int, _ out: inout String) {
        for element in elements {
            if !out.hasSuffix("- ") { out += String(repeating: " ", count: indent) }
            out += "- "
            switch element {
            case .object(let object) where !object.isEmpty: Self.object(object, indent: indent + 2, &out)
            case .array(let inner) where !inner.isEmpty: Self.array(inner, indent: indent + 2, &out)
            default: out += Self.scalar(element, indent: indent) + "\n"
            }
        }
    }

    private static func scalar(_ value: JSONValue, indent: Int) -> String {
        switch value {
        case .string(let text): Self.string(text, indent: indent)
        case .object: "{}"
        case .array: "[]"
        default: value.text
        }
    }

    /// Formats a key, which must fit on one line.
    private static func key(_ text: String, indent: Int) -> String {
        text.contains("\n") ? YAMLQuotes.text(text) : Self.string(text, indent: indent)
    }

    /// A plain scalar where it reads back as the same string, else a literal block or quotes.
    private static func string(_ text: String, indent: Int) -> String {
        if text.isEmpty { return "\"\"" }
        let isPrintable = text.unicodeScalars.allSatisfy { $0 == "\t" || YAMLQuotes.isPrintable($0) }
        // A block would hide tabs and spaces at the ends of lines, so Go's writer quotes such texts.
        let isPlainlyVisible = !text.contains("\t") && !text.contains(" \n") && !text.hasSuffix(" ")
        if text.contains("\n"), isPrintable, isPlainlyVisible { return Self.block(text, indent: indent) }
        guard isPrintable, !text.contains("\t"), !text.contains("\n") else {
            return YAMLQuotes.text(text)
        }
        if Self.readsAsOther(text) { return YAMLQuotes.text(text) }
        return Self.needsQuotes(text) ? "'" + text.replacing("'", with: "''") + "'" : text
    }

    private static func block(_ text: String, indent: Int) -> String {
        let trimmed = text.hasSuffix("\n") ? String(text.dropLast()) : text
        let chomping = text.hasSuffix("\n") ? (trimmed.isEmpty || trimmed.hasSuffix("\n") ? "+" : "") : "-"
        let leading = text.first == " " || text.first == "\n" ? "2" : ""
        let pad = String(repeating: " ", count: indent + 2)
        let lines = trimmed.split(separator: "\n", omittingEmptySubsequences: false)
        return "|" + leading + chomping + "\n" + lines.map { $0.isEmpty ? "" : pad + $0 }.joined(separator: "\n")
    }

    /// Returns true if a parser would read the plain scalar as something other than a string.
    private static func readsAsOther(_ text: String) -> Bool {
        guard let value = try? YAMLScalar.value(text, isPlain: true, tag: "") else { return true }
        if case .string = value { return Self.isTimestamp(text) || Self.isSexagesimal(text) }
        return true
    }

    /// `190:20:30` is a number to YAML 1.1.
    private static func isSexagesimal(_ text: String) -> Bool {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        guard let first = text.utf8.first, digits.contains(first) || "+-".utf8.contains(first) else { return false }
        return text.contains(":") && text.utf8.allSatisfy { digits.contains($0) || "+-:._".utf8.contains($0) }
    }

    private static func isTimestamp(_ text: String) -> Bool {
        TimeText.decode(text) != nil
            || text.utf8.count == 10 && TimeText.decode(text + "T00:00:00Z") != nil
    }

    private static func needsQuotes(_ text: String) -> Bool {
        guard let first = text.first, let last = text.last else { return true }
        if first == " " || last == " " || last == ":" { return true }
        if "!&*|>'\"%@`{}[],#".contains(first) { return true }
        if "-?:".contains(first), text.count == 1 || text.dropFirst().first == " " { return true }
        return text.contains(": ") || text.contains(" #") || text == "---" || text == "..." || text == "="
            || text == "<<"
    }
}

extension YAMLWriter {
    /// The order of keys in written YAML: letters after other characters, runs of digits by their number.
    enum YAMLKeyOrder {
        static func isBefore(_ left: String, _ right: String) -> Bool {
            let leftScalars = Array(left.unicodeScalars)
            let rightScalars = Array(right.unicodeScalars)
            for place in 0..<min(leftScalars.count, rightScalars.count) {
                let one = leftScalars[place]
                let other = rightScalars[place]
                if one == other { continue }
                let isOneLetter = one.properties.isAlphabetic
                let isOtherLetter = other.properties.isAlphabetic
                if isOneLetter, isOtherLetter { return one < other }
                if isOneLetter || isOtherLetter { return isOtherLetter }
                let (leftNumber, leftCount) = Self.number(leftScalars[place...])
                let (rightNumber, rightCount) = Self.number(rightScalars[place...])
                if leftNumber != rightNumber { return leftNumber < rightNumber }
                if leftCount != rightCount { return leftCount < rightCount }
                return one < other
            }
            return leftScalars.count < rightScalars.count
        }

        private static func number(_ scalars: ArraySlice<Unicode.Scalar>) -> (value: UInt64, count: Int) {
            let digits = scalars.prefix { ("0"..."9").contains($0) }
            let value = digits.reduce(UInt64(0)) { $0 &* 10 &+ UInt64($1.value - 48) }
            return (value, digits.count)
        }
    }
}

extension YAMLWriter {
    /// Texts in double quotes, as Go's writer escapes them.
    private enum YAMLQuotes {
        private static let escapes: [UInt32: String] = [
            0x00: "0", 0x07: "a", 0x08: "b", 0x09: "t", 0x0A: "n", 0x0B: "v", 0x0C: "f", 0x0D: "r", 0x1B: "e",
            0x22: "\"",
            0x5C: "\\", 0x85: "N", 0x2028: "L", 0x2029: "P",
        ]

        static func text(_ text: String) -> String {
            var quoted = "\""
            for scalar in text.unicodeScalars {
                if let escape = Self.escapes[scalar.value] {
                    quoted += "\\" + escape
                } else if Self.isPrintable(scalar) {
                    quoted.unicodeScalars.append(scalar)
                } else {
                    quoted += Self.number(scalar.value)
                }
            }
            return quoted + "\""
        }

        private static func number(_ value: UInt32) -> String {
            let (letter, width) = value <= 0xFF ? ("x", 2) : value <= 0xFFFF ? ("u", 4) : ("U", 8)
            let digits = String(value, radix: 16, uppercase: true)
            return "\\\(letter)\(String(repeating: "0", count: width - digits.count))\(digits)"
        }

        /// True if a character needs no escaping. Go's emitter escapes those beyond 16 bits, and parsers take some
        /// ordinary-looking ones for line breaks.
        static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
            switch scalar.value {
            case 0x0A, 0x20...0x7E, 0xA0...0x2027, 0x202A...0xFEFE, 0xFF00...0xFFFD: true
            default: false
            }
        }
    }
}
