package import Documents

/// The documentation that follows from the declarations: `martlet config explain`, the guide, and the JSON schema.
extension SettingsSchema {
    /// Returns the settings at or below a key, or else the one whose flag has this name.
    package func settings(named name: String) -> [SettingDescriptor] {
        let found = self.settings.filter { $0.isAt(name) }
        return found.isEmpty ? self.settings.filter { ([$0.shortFlag] + $0.aliases).contains("--" + name) } : found
    }

    /// The sections of the reference page, in Markdown.
    package var markdown: String {
        func section(_ setting: SettingDescriptor) -> String {
            setting.key.contains(".") ? String(setting.key.prefix { $0 != "." }) : "Top level"
        }
        var text = ""
        var seen: Set<String> = []
        for title in self.settings.map(section) where seen.insert(title).inserted {
            text += "\n## \(title)\n\n| key and flag | type and default | applies to | meaning |\n|---|---|---|---|\n"
            for setting in self.settings where section(setting) == title {
                let cells = [
                    "`\(setting.key)`" + (setting.usage.map { ", `\($0)`" } ?? ""),
                    setting.summary + (setting.writtenDefault.map { "; `\($0)`" } ?? ""),
                    setting.scope.rawValue,
                    setting.fullHelp.replacing("<", with: "&lt;"),
                ]
                text += "| \(cells.joined(separator: " | ")) |\n"
            }
        }
        return text
    }

    /// Returns the JSON schema (draft 7) of the keys that begin with a prefix, which is empty or ends in a dot.
    package func jsonSchema(below prefix: String = "") -> JSONObject {
        var properties = JSONObject()
        for setting in self.settings where setting.key.hasPrefix(prefix) {
            let name = String(setting.key.dropFirst(prefix.count).prefix { $0 != "." })
            guard properties[name] == nil else { continue }
            guard prefix + name == setting.key else {
                properties[name] = .object(self.jsonSchema(below: "\(prefix)\(name)."))
                continue
            }
            var schema = setting.form.schema
            for limit in setting.limits.members { schema[limit.key] = limit.value }
            if setting.traits.contains(.zeroIsDefault), (schema["minimum"]?.integer ?? 0) > 0 { schema["minimum"] = 0 }
            // Null asks for the default.
            schema["type"] = schema["type"].map { [$0, "null"] }
            schema["enum"] = schema["enum"]?.array.map { .array($0 + [.null]) }
            schema["description"] = .string(setting.fullHelp)
            if setting.defaultText != nil { schema["default"] = setting.defaultValue }
            properties[name] = .object(schema)
        }
        // A component's pasted file has further keys, which are the same as settings elsewhere.
        let isOpen =
            !prefix.isEmpty && self.all.contains { $0.key.hasPrefix(prefix) && $0.traits.contains(.standaloneOnly) }
        let type: JSONValue = prefix.isEmpty ? "object" : ["object", "null"]
        return ["type": type, "additionalProperties": .bool(isOpen), "properties": .object(properties)]
    }
}

extension SettingDescriptor {
    /// The paragraph that `martlet config explain` prints.
    package var explanation: String {
        let lines = [
            self.fullHelp, self.writtenDefault.map { "Default: \($0)" }, self.usage.map { "Flag: \($0)" },
            "Applies to: \(self.scope.rawValue)",
        ]
        return "\(self.key) (\(self.summary))\n" + lines.compactMap(\.self).map { "    \($0)\n" }.joined()
    }

    fileprivate var fullHelp: String {
        self.help + (self.traits.contains(.zeroIsDefault) ? " In a file, zero means the default." : "")
    }

    /// The default as a file would have it; nil if there is none, or if it is empty.
    fileprivate var writtenDefault: String? {
        self.defaultText.map { self.defaultValue.string == nil ? self.defaultValue.text : $0 }
    }

    /// The way to set it on the command line; nil if there is none.
    fileprivate var usage: String? {
        guard !self.traits.contains(.fileOnly) else { return nil }
        return self.passedBy.map { "\($0) \(self.shortFlag.dropFirst(2))=…" } ?? self.flag
    }
}

extension SettingsDocument {
    /// Returns the lines of a file with these values, in the order of their keys.
    /// - Parameter comment: returns the comment for the end of a setting's line, if there is one.
    package func yaml(comment: (SettingDescriptor) -> String?) -> [String] {
        var lines: [String] = []
        var open: ArraySlice<Substring> = []
        let rows = self.entries.map { (keys: $0.key.split(separator: "."), setting: $0, value: $1.value) }
        for (keys, setting, value) in rows.sorted(by: { $0.keys.lexicographicallyPrecedes($1.keys) }) {
            let shared = zip(open, keys.dropLast()).prefix { $0 == $1 }.count
            for level in shared..<keys.count { lines.append(String(repeating: "  ", count: level) + keys[level] + ":") }
            lines[lines.count - 1] += " " + value.text + (comment(setting).map { "  # \($0)" } ?? "")
            open = keys.dropLast()
        }
        return lines
    }
}
