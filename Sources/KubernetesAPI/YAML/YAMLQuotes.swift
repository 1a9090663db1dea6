/// Texts in double quotes, as Go's writer escapes them.
enum YAMLQuotes {
    private static let escapes: [UInt32: String] = [
        0x00: "0", 0x07: "a", 0x08: "b", 0x09: "t", 0x0A: "n", 0x0B: "v", 0x0C: "f", 0x0D: "r", 0x1B: "e", 0x22: "\"",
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
