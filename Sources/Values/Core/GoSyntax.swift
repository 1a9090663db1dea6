/// Formats values as Go prints them, because Kubernetes' messages contain them in that form and people search for them.
package enum GoSyntax {
    /// A text in double quotes, with Go's escapes.
    package static func quoted(_ text: String) -> String {
        let isPlain = text.utf8.allSatisfy {
            (0x20..<0x7F).contains($0) && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\")
        }
        if isPlain { return "\"" + text + "\"" }
        var result = "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"": result += "\\\""
            case "\\": result += "\\\\"
            case "\n": result += "\\n"
            case "\r": result += "\\r"
            case "\t": result += "\\t"
            case _ where scalar.value < 0x20 || scalar.value == 0x7f:
                let digits = String(scalar.value, radix: 16)
                result += "\\x" + (digits.count < 2 ? "0" : "") + digits
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result + "\""
    }

    /// Parses a port as Go's `strconv.ParseUint` does with 16 bits; nil if the text has a sign or is no such number.
    package static func port(_ text: String) -> UInt16? { Self.isDigits(text) ? UInt16(text) : nil }

    /// The error of Go's `strconv.ParseUint` for a text that it refuses.
    package static func unsignedError(_ text: String) -> String {
        let cause = Self.isDigits(text) ? "value out of range" : "invalid syntax"
        return "strconv.ParseUint: parsing \(Self.quoted(text)): \(cause)"
    }

    private static func isDigits(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains)
    }

    /// Parses a Boolean as Go's `strconv.ParseBool` does; nil if the text is invalid.
    package static func bool(_ text: String) -> Bool? {
        switch text {
        case "1", "t", "T", "TRUE", "true", "True": true
        case "0", "f", "F", "FALSE", "false", "False": false
        default: nil
        }
    }
}
