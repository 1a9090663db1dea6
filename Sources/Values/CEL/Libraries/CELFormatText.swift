internal import Core

/// cel-go's `format` and `strings.quote`.
enum CELFormatText {
    /// Formats a string with the clauses `%s`, `%d`, `%f`, `%e`, `%b`, `%x`, `%X` and `%o`; some take a precision.
    static func format(_ text: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> String {
        guard arguments.count == 1, case .list(let values) = arguments[0] else { throw .noSuchOverload }
        return try Self.expand(text, count: values.count) { verb, precision, index throws(CELEvaluationError) in
            try Self.clause(verb, precision: precision, value: values[index])
        }
    }

    /// Replaces each clause of a format with what `clause` makes of its verb, its precision and its value's index.
    static func expand(
        _ text: String,
        count: Int,
        clause: (Unicode.Scalar, Int?, Int) throws(CELEvaluationError) -> String
    ) throws(CELEvaluationError) -> String {
        let scalars = Array(text.unicodeScalars)
        var result = String.UnicodeScalarView()
        var position = 0
        var used = 0
        while position < scalars.count {
            let scalar = scalars[position]
            position += 1
            guard scalar == "%" else {
                result.append(scalar)
                continue
            }
            guard position < scalars.count else { throw .message("unexpected end of string") }
            if scalars[position] == "%" {
                result.append("%")
                position += 1
                continue
            }
            guard used < count else { throw .message("index \(used) out of range") }
            var precision: Int?
            if scalars[position] == "." {
                let digits = scalars[(position + 1)...].prefix { ("0"..."9").contains($0) }
                position += 1 + digits.count
                precision = min(100, Int(String(String.UnicodeScalarView(digits))) ?? 0)
            }
            guard position < scalars.count else {
                throw .message("could not parse formatting clause: unexpected end of string")
            }
            guard Self.verbs[scalars[position]] != nil else {
                let verb = scalars[position]
                throw .message("could not parse formatting clause: unrecognized formatting clause \"\(verb)\"")
            }
            let made = try clause(scalars[position], precision, used)
            result.append(contentsOf: made.unicodeScalars)
            position += 1
            used += 1
        }
        return String(result)
    }

    private static func clause(
        _ verb: Unicode.Scalar,
        precision: Int?,
        value: CELValue
    ) throws(CELEvaluationError) -> String {
        try Self.check(verb, typeName: value.typeName)
        switch (verb, value) {
        case ("s", _): return try Self.shown(value, isNested: false)
        case ("d", .int(let number)): return String(number)
        case ("d", .uint(let number)): return String(number)
        case ("f", .double(let number)): return CELLocalizedNumber.fixed(number, precision: precision ?? 6)
        // cel-go passes the precision of this clause on as a width.
        case ("e", .double(let number)): return CELLocalizedNumber.scientific(number, width: precision ?? 6)
        case ("b", .int(let number)): return String(number, radix: 2)
        case ("b", .uint(let number)): return String(number, radix: 2)
        case ("b", .bool(let value)): return value ? "1" : "0"
        case ("o", .int(let number)): return String(number, radix: 8)
        case ("o", .uint(let number)): return String(number, radix: 8)
        case ("x", .int(let number)), ("X", .int(let number)):
            return String(number, radix: 16, uppercase: verb == "X")
        case ("x", .uint(let number)), ("X", .uint(let number)):
            return String(number, radix: 16, uppercase: verb == "X")
        case ("x", .string(let text)), ("X", .string(let text)):
            return Self.hexadecimal(Array(text.utf8), uppercase: verb == "X")
        case ("x", .bytes(let bytes)), ("X", .bytes(let bytes)):
            return Self.hexadecimal(bytes, uppercase: verb == "X")
        case (_, .string(let text)) where ["NaN", "Infinity", "-Infinity"].contains(text):
            return try Self.clause(verb, precision: precision, value: CELConversions.call("double", value))
        default: throw Self.formatError(verb, typeName: value.typeName)
        }
    }

    /// Throws unless a clause takes values of a type.
    static func check(_ verb: Unicode.Scalar, typeName: String) throws(CELEvaluationError) {
        guard Self.verbs[verb]?.types.contains(typeName) == true else {
            throw Self.formatError(verb, typeName: typeName)
        }
    }

    private static func formatError(_ verb: Unicode.Scalar, typeName: String) -> CELEvaluationError {
        .message("error during formatting: \(Self.verbs[verb]?.errorText ?? ""), was given \(typeName)")
    }

    private typealias Verb = (types: [String], errorText: String)

    private static let hex: Verb = (
        ["int", "uint", "string", "bytes"], "only integers, byte buffers, and strings can be formatted as hex"
    )
    private static let verbs: [Unicode.Scalar: Verb] = [
        "s": (
            [
                "string", "bool", "bytes", "int", "uint", "double", "map", "list", "type", "null_type",
                "google.protobuf.Duration", "google.protobuf.Timestamp",
            ],
            "string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, "
                + "and timestamps"
        ),
        "d": (["int", "uint"], "decimal clause can only be used on integers"),
        "f": (["double", "string"], "fixed-point clause can only be used on doubles"),
        "e": (["double", "string"], "scientific clause can only be used on doubles"),
        "b": (["int", "uint", "bool"], "only integers and bools can be formatted as binary"),
        "o": (["int", "uint"], "octal clause can only be used on integers"), "x": Self.hex, "X": Self.hex,
    ]

    private static func hexadecimal(_ bytes: [UInt8], uppercase: Bool) -> String {
        uppercase ? Hexadecimal.encode(bytes).uppercased() : Hexadecimal.encode(bytes)
    }

    /// A value as text, as `%s` shows it; texts within lists and maps are quoted.
    private static func shown(_ value: CELValue, isNested: Bool) throws(CELEvaluationError) -> String {
        switch value {
        case .string(let text): return isNested ? Self.quote(text) : text
        case .null: return "null"
        case .type(let name): return name
        case .double(let number) where isNested:
            return number.isFinite ? CELDecimalText.text(number, 6, isScientific: false) : Self.quote(value.text ?? "")
        case .bytes(let bytes) where isNested: return "b" + Self.quote(String(decoding: bytes, as: UTF8.self))
        case .timestamp where isNested: return "timestamp(\"\(value.text ?? "")\")"
        case .duration where isNested: return "duration(\"\(value.text ?? "")\")"
        case .list(let elements):
            var parts: [String] = []
            for element in elements { parts.append(try Self.shown(element, isNested: true)) }
            return "[\(parts.joined(separator: ", "))]"
        case .map(let map):
            var parts: [String] = []
            for key in map.keys {
                let shownKey = try Self.shown(key.value, isNested: true)
                parts.append("\(shownKey):\(try Self.shown(map[key: key] ?? .null, isNested: true))")
            }
            return "{\(parts.sorted().joined(separator: ", "))}"
        default:
            guard let text = value.text else { throw Self.formatError("s", typeName: value.typeName) }
            return text
        }
    }

    /// Quotes a string as a CEL literal.
    static func quote(_ text: String) -> String {
        let escapes: [Unicode.Scalar: String] = [
            "\u{07}": "\\a", "\u{08}": "\\b", "\u{0C}": "\\f", "\n": "\\n", "\r": "\\r", "\t": "\\t", "\u{0B}": "\\v",
            "\\": "\\\\", "\"": "\\\"",
        ]
        return "\"" + text.unicodeScalars.map { escapes[$0] ?? String($0) }.joined() + "\""
    }
}
