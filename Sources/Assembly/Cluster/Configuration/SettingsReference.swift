internal import ArgumentParser
package import Documents

/// The documentation of all settings, made from the help of their flags, as text, as Markdown and as a JSON schema.
package struct SettingsReference {
    /// The documentation of one setting.
    package struct Entry {
        let setting: Setting
        var help: String
        /// The default as the text of a flag; nil where there is none, or `help` describes it.
        var defaultValue: String?

        /// The way to set it on the command line.
        var usage: String? {
            guard setting.flag != "--role" else { return nil }
            return setting.component.map { "\($0.rawValue) \(setting.ownFlag.dropFirst(2))=…" } ?? setting.flag
        }
    }

    /// The help of the settings that have no flag, or for which the flag's help would mislead.
    private static let exceptions = [
        "role": "The role that the machine must have. Commands that would give it another one refuse to run.",
        "node.labels": "Labels of the Node. The flag takes them as key=value,key=value.",
        "node.taints": "Taints of the Node. The flag takes them as key=value:effect,key:effect.",
        "kubelet.evictionHard": "Thresholds that evict pods at once, by signal, such as memory.available: 100Mi.",
        "kubelet.address": "Listen address; by default all of the cluster's IP families.",
        "kubelet.clusterDNS": "DNS servers for pods; by default the cluster's own.",
        "kubelet.healthzPort": "Port of the kubelet's healthz endpoint; by default it has none.",
        "kubelet.podLogsDir": "Directory for container logs; by default /var/log/pods, or logs in another --data-dir.",
        "kubelet.staticPodPath": "Directory of static pod manifests; by default manifests in the data directory.",
    ]

    /// The description of every setting, in the order of `Setting.all`.
    package let entries: [Entry]

    /// Collects the descriptions and defaults from the help texts of the flags.
    package init() throws {
        let own = try Self.help(of: NodeFlags.self).merging(Self.help(of: LocalCluster.Flags.self)) { $1 }
        let components: [Setting.Component: [String: JSONValue]] = [
            .apiServer: try Self.help(of: ClusterOptions.ServerFlags.self),
            .controllerManager: try Self.help(of: ControllerFlags.self),
            .kubelet: try Self.help(of: KubeletFlags.self),
        ]
        // The flags' own defaults follow this machine's configuration file.
        let directories = [
            "--data-dir": ClusterOptions.defaultDataDirectory, "--state-dir": ClusterOptions.defaultStateDirectory,
        ]
        self.entries = Setting.all.map { setting in
            if let help = Self.exceptions[setting.path] { return Entry(setting: setting, help: help) }
            let flag = (setting.component.flatMap { components[$0] } ?? own)[setting.ownFlag]
            let help = (flag?["abstract"]?.string ?? "").replacing(": true or false.", with: ".")
            let value = directories[setting.flag] ?? flag?["defaultValue"]?.string
            return Entry(setting: setting, help: help, defaultValue: value?.isEmpty == false ? value : nil)
        }
    }

    /// The descriptions of flags by name, from the JSON that `--experimental-dump-help` prints.
    private static func help(of flags: any ParsableArguments.Type) throws -> [String: JSONValue] {
        var parser = JSONParser(Array(flags._dumpHelp().utf8))
        let pairs = try (parser.parse()["command"]?["arguments"]?.array ?? []).flatMap { argument in
            (argument["names"]?.array ?? []).map { ("--\($0["name"]?.string ?? "")", argument) }
        }
        return Dictionary(pairs) { first, _ in first }
    }

    /// The entries for a key and for the keys below it, or for a flag.
    package func entries(for name: String) throws -> [Entry] {
        let found = self.entries.filter { $0.setting.isNamed(name) }
        guard found.isEmpty else { return found }
        throw BootstrapError(.badOption, "there is no key \(name)\(Setting.hint(name, among: Setting.all.map(\.path)))")
    }

    /// The paragraph about one setting that `martlet config explain` prints.
    package static func text(of entry: Entry) -> String {
        let facts = [
            entry.defaultValue.map { "Default: \($0)" }, entry.usage.map { "Flag: \($0)" },
            "Applies to: \(entry.setting.scope.summary)",
        ]
        let lines = [entry.help] + facts.compactMap(\.self)
        return "\(entry.setting.path) (\(entry.setting.form.summary))\n" + lines.map { "    \($0)\n" }.joined()
    }

    /// The reference page of the user guide, in Markdown.
    package var markdown: String {
        var text = """
            # Configuration reference

            Look up every key of the configuration file, with its flag and its default.

            [Configuration](Configuration.md) says how the file works.
            `martlet config explain --markdown` prints this page.

            """
        func section(_ entry: Entry) -> String {
            entry.setting.path.contains(".") ? String(entry.setting.path.prefix { $0 != "." }) : "Top level"
        }
        var seen: Set<String> = []
        for title in self.entries.map(section) where seen.insert(title).inserted {
            text += "\n## \(title)\n\n| key and flag | type and default | applies to | meaning |\n|---|---|---|---|\n"
            for entry in self.entries where section(entry) == title {
                let cells = [
                    "`\(entry.setting.path)`" + (entry.usage.map { ", `\($0)`" } ?? ""),
                    entry.setting.form.summary + (entry.defaultValue.map { "; `\($0)`" } ?? ""),
                    entry.setting.scope.summary, entry.help.replacing("<", with: "&lt;"),
                ]
                text += "| \(cells.joined(separator: " | ")) |\n"
            }
        }
        return text
    }

    /// The JSON schema (draft 7) of the file, for editors.
    package var schema: JSONValue {
        var root = self.schema(below: "")
        var properties = root["properties"]?.object ?? JSONObject()
        properties["apiVersion"] = ["const": .string(SettingsFile.apiVersion)]
        properties["kind"] = ["const": .string(SettingsFile.kind)]
        root["$schema"] = "http://json-schema.org/draft-07/schema#"
        root["title"] = .string(SettingsFile.kind)
        root["required"] = ["apiVersion", "kind"]
        root["properties"] = .object(properties)
        return .object(root)
    }

    private func schema(below prefix: String) -> JSONObject {
        var properties = JSONObject()
        for entry in self.entries where entry.setting.path.hasPrefix(prefix) {
            let key = String(entry.setting.path.dropFirst(prefix.count).prefix { $0 != "." })
            guard properties[key] == nil else { continue }
            let isSection = prefix + key != entry.setting.path
            var schema = isSection ? self.schema(below: "\(prefix)\(key).") : entry.setting.form.schema
            if !isSection {
                schema["description"] = .string(entry.help)
                schema["default"] = entry.defaultValue.map(entry.setting.form.value)
            }
            properties[key] = .object(schema)
        }
        // A pasted KubeletConfiguration has further keys, which are the same as settings elsewhere.
        let isOpen = prefix == "kubelet."
        return ["type": "object", "additionalProperties": .bool(isOpen), "properties": .object(properties)]
    }
}

extension Setting {
    /// True for the setting's key, for that of a section above it, and for its flag without the dashes.
    func isNamed(_ name: String) -> Bool {
        self.path == name || self.path.hasPrefix(name + ".") || self.ownFlag == "--" + name && Self.byPath[name] == nil
    }
}

extension Setting.Scope {
    fileprivate var summary: String {
        switch self {
        case .node: "each node"
        case .controlPlane: "each control plane"
        case .allControlPlanes: "all control planes alike"
        case .cluster: "all nodes alike"
        }
    }
}
