package import Documents

/// The shape of a setting's values in a file, and their spelling in a flag.
///
/// A flag separates the items of a list or a map by commas. If an item contains a comma, the flag is JSON instead.
package indirect enum SettingForm: Sendable {
    case boolean
    case integer
    case number
    /// A string, with its kind in words, such as "a duration such as 1m30s".
    case text(String)
    case choice([String])
    case list(SettingForm)
    /// A map, whose entries a flag spells as key, separator and value.
    case map(SettingForm, separator: String)
    /// A map with these fields, which a flag spells as `text` says. Its type also decodes that text.
    case record([(name: String, form: SettingForm)], text: @Sendable (JSONValue) -> String)

    /// The form in words, for messages and documentation.
    package var summary: String {
        switch self {
        case .boolean: "true or false"
        case .integer: "an integer"
        case .number: "a number"
        case .text(let kind): kind
        case .choice(let words): words.count == 1 ? words[0] : "one of \(words.joined(separator: ", "))"
        case .list(let item): "a list, each \(item.summary)"
        case .map(let item, _): "a map, each value \(item.summary)"
        case .record(let fields, _): "{\(fields.map(\.name).joined(separator: ", "))}"
        }
    }

    /// True for `boolean`.
    package var isBoolean: Bool { if case .boolean = self { true } else { false } }

    /// Returns the value for the text of a flag. A text that is not of this form stays a string, which the setting's
    /// type then refuses.
    package func value(of text: String) -> JSONValue {
        // Scripts make empty items, as in `$A,$B` with an unset variable.
        let items = text.split(separator: ",").map { String($0).trimmed }.filter { !$0.isEmpty }
        switch self {
        case .boolean: return GoSyntax.bool(text).map(JSONValue.bool) ?? .string(text)
        case .integer: return Int64(text).map(JSONValue.integer) ?? .string(text)
        case .number: return Double(text).flatMap { $0.isFinite ? JSONValue.double($0) : nil } ?? .string(text)
        case .text, .choice, .record: return .string(text)
        case .list(let item):
            return Self.container(in: text) ?? .array(items.map(item.value))
        case .map(let item, let separator):
            if let container = Self.container(in: text) { return container }
            var object = JSONObject()
            for pair in items {
                guard let middle = pair.firstRange(of: separator) else { return .string(text) }
                let value = String(pair[middle.upperBound...]).trimmed
                object[String(pair[..<middle.lowerBound]).trimmed] = item.value(of: value)
            }
            return .object(object)
        }
    }

    /// Returns the text of a flag from which `value(of:)` makes this value again.
    package func text(of value: JSONValue) -> String {
        let items: [String]
        switch (self, value) {
        case (_, .null): return ""
        case (_, .string(let text)): return text
        case (.record(_, let text), .object): return text(value)
        case (.list(let item), .array(let values)): items = values.map(item.text)
        case (.map(let item, let separator), .object(let object)):
            items = object.members.map { $0.key + separator + item.text(of: $0.value) }
        default: return value.text
        }
        let joined = items.joined(separator: ",")
        let isAmbiguous = items.contains { $0.contains(",") || $0.isEmpty || $0 != $0.trimmed }
        return isAmbiguous || Self.container(in: joined) != nil ? value.text : joined
    }

    /// Returns the problem of a string that stands for a number, a boolean, a list or a map, with that value.
    func quotingMistake(in value: JSONValue) -> (meant: JSONValue, reason: String)? {
        guard let meant = value.string.map(self.value), meant.string == nil else { return nil }
        let isScalar = meant.array == nil && meant.object == nil
        return (meant, "is a string: " + (isScalar ? "remove the quotes" : "write \(meant.text.prefix(200))"))
    }

    static func container(in text: String) -> JSONValue? {
        guard text.hasPrefix("[") || text.hasPrefix("{") else { return nil }
        return try? JSONValue(parsing: text)
    }

    /// The form as a JSON schema (draft 7).
    var schema: JSONObject {
        switch self {
        case .boolean: return ["type": "boolean"]
        case .integer: return ["type": "integer"]
        case .number: return ["type": "number"]
        case .text: return ["type": "string"]
        case .choice(let words): return ["enum": .array(words.map(JSONValue.string))]
        case .list(let item): return ["type": "array", "items": .object(item.schema)]
        case .map(.text, _): return ["type": "object", "additionalProperties": ["type": ["string", "integer"]]]
        case .map(let item, _): return ["type": "object", "additionalProperties": .object(item.schema)]
        case .record(let fields, _):
            let properties = JSONObject(fields.map { ($0.name, .object($0.form.schema)) })
            return ["type": "object", "properties": .object(properties), "additionalProperties": false]
        }
    }
}
