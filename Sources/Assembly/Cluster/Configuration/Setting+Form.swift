internal import Documents

extension Setting {
    /// The type of a setting in a configuration file, and its conversion to the text of a flag and back.
    enum Form: Equatable, Sendable {
        case text
        /// One of these words.
        case choice([String])
        /// A path, which may be relative to the file.
        case path
        /// `true` or `false`.
        case flag
        /// `true` or `false` for the feature gate that the last part of the field's path names.
        case feature
        /// An object of feature gates.
        case features
        case number
        /// A number, where zero means the default.
        case count
        case decimal
        /// A duration such as `1m30s`.
        case duration
        /// A duration for which zero stands for the default, as in a KubeletConfiguration.
        case period
        /// A list, which the flag separates by commas.
        case list
        /// A list to which each repetition of the flag adds.
        case set
        /// A list that is passed to a component by repeating the flag for each item.
        case repeated
        /// An object, which the flag writes as `key=value,key=value`, with this character for the equals sign.
        case pairs(String)
        case taints
        case shutdownPeriods
    }
}

extension Setting.Form {
    /// True if a flag that is given twice adds to its first value instead of replacing it.
    var accumulates: Bool { [.features, .set, .repeated, .pairs("="), .taints].contains(self) }

    /// The form in words, for messages and documentation.
    var summary: String {
        switch self {
        case .text: "a string"
        case .choice(let words): words.count == 1 ? words[0] : "one of \(words.joined(separator: ", "))"
        case .path: "a path"
        case .flag, .feature: "true or false"
        case .features: "a map of names to true or false"
        case .number, .count: "an integer"
        case .decimal: "a number"
        case .duration, .period: "a duration such as 1m30s"
        case .list, .set, .repeated: "a list of strings"
        case .pairs: "a map of strings"
        case .taints: "a list of {key, value, effect}"
        case .shutdownPeriods: "a list of {priority, shutdownGracePeriodSeconds}"
        }
    }

    /// The flag's text for the value of a field; nil where the field leaves it to the default.
    /// - Throws: an error that names the field by `path`, if the value is not of this form.
    func text(of value: JSONValue, at path: String) throws(BootstrapError) -> String? {
        guard value != .null else { return nil }
        guard let text = self.text(of: value, name: path.split(separator: ".").last ?? "") else {
            let hasTexts =
                self.schema["type"] == "object" && self != .features || self.schema["items"]?["type"] == "string"
            let isCollection = value.array != nil || value.object != nil
            let hint = hasTexts && isCollection ? "; quote values such as true, and use no commas in them" : ""
            throw BootstrapError(.badOption, "\(path) must be \(self.summary), not \(value.text.prefix(200))\(hint)")
        }
        switch self {
        case .count: return text == "0" ? nil : text
        case .period: return text.isEmpty || DurationText.decode(text) == 0 ? nil : text
        case .pairs, .taints, .shutdownPeriods: return text
        default: return text.isEmpty ? nil : text
        }
    }

    private func text(of value: JSONValue, name: Substring) -> String? {
        switch self {
        case .text, .path: value.string
        case .choice(let words): value.string.flatMap { words.contains($0) ? $0 : nil }
        case .duration, .period: value.string.flatMap { $0.isEmpty || DurationText.decode($0) != nil ? $0 : nil }
        case .flag: value.bool.map { "\($0)" }
        case .feature: value.bool.map { "\(name)=\($0)" }
        case .features: Self.joined(value.object?.members) { gate in gate.value.bool.map { "\(gate.key)=\($0)" } }
        case .number, .count: value.integer.map { "\($0)" }
        case .decimal: if case .double = value { value.text } else { value.integer.map { "\($0)" } }
        case .list, .set, .repeated: Self.joined(value.array, \.string)
        case .pairs(let separator):
            Self.joined(value.object?.members) { pair in
                (pair.value.string ?? pair.value.integer.map { "\($0)" }).map { pair.key + separator + $0 }
            }
        case .taints: Self.joined(value.array, Self.taint)
        case .shutdownPeriods: Self.joined(value.array, Self.period)
        }
    }

    /// Joins the items' texts with commas. Returns nil if an item has no text or contains a comma.
    private static func joined<Item>(_ items: [Item]?, _ text: (Item) -> String?) -> String? {
        let texts = (items ?? []).compactMap(text).filter { !$0.contains(",") }
        return texts.count == items?.count ? texts.joined(separator: ",") : nil
    }

    private static func taint(_ taint: JSONValue) -> String? {
        guard taint.object?.keys.allSatisfy(["key", "value", "effect"].contains) == true,
            let key = taint["key"]?.string, let value = (taint["value"] ?? "").string
        else { return nil }
        return "\(key)\(value.isEmpty ? "" : "=")\(value):\(taint["effect"]?.string ?? "")"
    }

    private static func period(_ period: JSONValue) -> String? {
        guard period.object?.keys.allSatisfy(["priority", "shutdownGracePeriodSeconds"].contains) == true,
            let priority = (period["priority"] ?? 0).integer,
            let seconds = (period["shutdownGracePeriodSeconds"] ?? 0).integer
        else { return nil }
        return "\(priority)=\(seconds)s"
    }

    /// The value of a field for the text of a flag. A text that is not of this form stays a string.
    func value(of text: String) -> JSONValue {
        let items = text.split(separator: ",").map(String.init)
        func halves(_ item: String, _ separator: Character) -> (String, String) {
            (String(item.prefix { $0 != separator }), String(item.drop { $0 != separator }.dropFirst()))
        }
        switch self {
        case .text, .choice, .path, .duration, .period, .feature: return .string(text)
        case .flag: return Bool(text).map(JSONValue.bool) ?? .string(text)
        case .number, .count: return Int64(text).map(JSONValue.integer) ?? .string(text)
        case .decimal: return Double(text).flatMap { $0.isFinite ? JSONValue.double($0) : nil } ?? .string(text)
        case .list, .set, .repeated: return .array(items.map(JSONValue.string))
        case .features: return .object(JSONObject(items.map { halves($0, "=") }.map { ($0, Self.flag.value(of: $1)) }))
        case .pairs(let separator):
            return .object(JSONObject(items.map { halves($0, Character(separator)) }.map { ($0, .string($1)) }))
        case .taints:
            return .array(
                items.map { halves($0, ":") }.map { pair, effect in
                    let (key, value) = halves(pair, "=")
                    return ["key": .string(key), "value": .string(value), "effect": .string(effect)]
                }
            )
        case .shutdownPeriods:
            return .array(
                items.map { halves($0, "=") }.map { priority, period in
                    let seconds = JSONValue.integer((DurationText.decode(period) ?? 0) / 1_000_000_000)
                    return ["priority": Self.number.value(of: priority), "shutdownGracePeriodSeconds": seconds]
                }
            )
        }
    }

    /// The form as a JSON schema (draft 7).
    var schema: JSONObject {
        func type(_ name: String) -> JSONValue { ["type": .string(name)] }
        func list(of properties: JSONValue) -> JSONObject {
            ["type": "array", "items": ["type": "object", "properties": properties, "additionalProperties": false]]
        }
        let effects: JSONValue = ["enum": ["NoSchedule", "PreferNoSchedule", "NoExecute"]]
        return switch self {
        case .text, .path, .duration, .period: ["type": "string"]
        case .choice(let words): ["enum": .array(words.map(JSONValue.string))]
        case .flag, .feature: ["type": "boolean"]
        case .features: ["type": "object", "additionalProperties": type("boolean")]
        case .number, .count: ["type": "integer"]
        case .decimal: ["type": "number"]
        case .list, .set, .repeated: ["type": "array", "items": type("string")]
        case .pairs: ["type": "object", "additionalProperties": ["type": ["string", "integer"]]]
        case .taints: list(of: ["key": type("string"), "value": type("string"), "effect": effects])
        case .shutdownPeriods: list(of: ["priority": type("integer"), "shutdownGracePeriodSeconds": type("integer")])
        }
    }
}
