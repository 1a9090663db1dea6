internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI

/// The functions of a `GoTemplate`: those of Go's `text/template`, and kubectl's `base64decode` and `exists`.
enum GoTemplateFunctions {
    static let names: TextSet = [
        "and", "base64decode", "eq", "exists", "ge", "gt", "index", "le", "len", "lt", "ne", "not", "or", "print",
        "printf", "println", "slice", "urlquery",
    ]
    private static let widthMax = 10_000

    static func isTrue(_ value: JSONValue) -> Bool { ![.null, false, 0, 0.0, "", [], [:]].contains(value) }

    /// Calls any function but `and` and `or`, which do not evaluate all their arguments.
    static func call(_ name: String, _ arguments: [JSONValue]) throws -> JSONValue {
        guard let result = Self.result(name, arguments) else {
            guard name != "base64decode" else {
                throw CommandError("base64decode needs encoded text; for binary data, use base64 -d")
            }
            let types = arguments.map(\.kindName).joined(separator: ", ")
            throw CommandError("error calling \(name): its arguments (\(types)) have the wrong type, number or range")
        }
        return result
    }

    private static func result(_ name: String, _ arguments: [JSONValue]) -> JSONValue? {
        let first = arguments.first ?? .null
        let others = Array(arguments.dropFirst())
        switch (name, arguments.count) {
        case ("not", 1): return .bool(!Self.isTrue(first))
        case ("len", 1):
            return (first.array?.count ?? first.object?.count ?? first.string?.utf8.count).map { .integer(Int64($0)) }
        case ("index", 1...): return Self.index(first, others)
        case ("exists", 1...): return .bool(Self.index(first, others) ?? .null != .null)
        case ("slice", 1...3): return Self.slice(first, others.map { Int($0.integer ?? -1) })
        case ("eq", 2...): return Self.areComparable(arguments) ? .some(.bool(others.contains(first))) : .none
        case ("ne", 2): return Self.areComparable(arguments) ? .some(.bool(first != others[0])) : .none
        case ("lt", 2), ("ge", 2): return Self.isLess(first, others[0]).map { .bool($0 == (name == "lt")) }
        case ("gt", 2), ("le", 2): return Self.isLess(others[0], first).map { .bool($0 == (name == "gt")) }
        case ("println", _): return .string(arguments.map(\.plainText).joined(separator: " ") + "\n")
        case ("print", _):
            // A space separates two values of which neither is a string.
            let spaced = zip([""] + arguments, arguments).map {
                ($0.string ?? $1.string == nil ? " " : "") + $1.plainText
            }
            return .string(spaced.joined())
        case ("printf", 1...): return first.string.map { .string(Self.format($0, others[...])) }
        case ("urlquery", 1): return .string(PercentEncoding.encode(first.plainText).replacing("%20", with: "+"))
        case ("base64decode", 1):
            return first.string.flatMap { Base64.decode($0).bytes }.flatMap { String(validating: $0, as: UTF8.self) }
                .map(JSONValue.string)
        default: return .none
        }
    }

    private static func index(_ value: JSONValue, _ keys: [JSONValue]) -> JSONValue? {
        keys.reduce(Optional(value)) { holder, key in
            switch (holder, key) {
            case (.object(let object)?, .string(let name)): .some(object[name] ?? .null)
            case (.array(let list)?, .integer(let place)) where list.indices.contains(Int(place)): list[Int(place)]
            default: .none
            }
        }
    }

    private static func slice(_ value: JSONValue, _ bounds: [Int]) -> JSONValue? {
        guard let count = value.array?.count ?? value.string?.utf8.count else { return .none }
        let start = bounds.first ?? 0
        let end = bounds.dropFirst().first ?? count
        guard 0 <= start, start <= end, end <= count else { return .none }
        if let list = value.array { return .array(Array(list[start..<end])) }
        return .string(String(decoding: Array(value.plainText.utf8)[start..<end], as: UTF8.self))
    }

    private static func areComparable(_ values: [JSONValue]) -> Bool {
        Set(values.filter { $0 != .null }.map(\.kindName)).count < 2
    }

    private static func isLess(_ left: JSONValue, _ right: JSONValue) -> Bool? {
        switch (left, right) {
        case (.string(let left), .string(let right)): left < right
        case (.integer(let left), .integer(let right)): left < right
        case (.double(let left), .double(let right)): left < right
        default: nil
        }
    }

    /// Formats with the verbs `%v`, `%s`, `%d`, `%t` and `%q`, and their widths. Others are marked with `%!`.
    private static func format(_ format: String, _ arguments: ArraySlice<JSONValue>) -> String {
        var scanner = TemplateScanner(format)
        var arguments = arguments
        var result = ""
        while true {
            result += scanner.take(until: "%")
            guard scanner.skip("%") else { return result }
            let flags = scanner.take { "-+#0".utf8.contains($0) }
            let width = min(Int(scanner.take(while: NameRules.isDigit)) ?? 0, Self.widthMax)
            let precision = scanner.skip(".") ? Int(scanner.take(while: NameRules.isDigit)) : nil
            let verb = ["%", "v", "s", "d", "t", "q"].first { scanner.skip($0) }
            var text = "%"
            if verb != "%" {
                let value = arguments.popFirst()?.plainText ?? "%!\(verb ?? "")(MISSING)"
                text = verb == nil ? "%!(\(value))" : verb == "q" ? GoSyntax.quoted(value) : value
                if verb == "s", let precision { text = String(text.prefix(precision)) }
            }
            let padding = String(repeating: flags == "0" ? "0" : " ", count: max(0, width - text.count))
            result += flags.contains("-") ? text + padding : padding + text
        }
    }
}
