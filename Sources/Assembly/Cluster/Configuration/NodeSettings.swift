internal import Documents
internal import Linux

/// The settings of this machine's node, as `martlet config` shows, checks and changes them.
package struct NodeSettings {
    private let dataDirectory: String

    /// Refers to the node in a data directory, which need not exist.
    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    /// The configuration with which `martlet up` would start the node.
    private func configuration(file: String? = nil) throws -> ClusterConfiguration {
        // Without root, the saved settings would be unreadable and seem not to exist.
        if Files.exists(self.dataDirectory) { try HostRequirements.check() }
        // The configuration file chooses the data directory unless the user has named one.
        let directory = self.dataDirectory == SettingsFile.dataDirectory ? [] : ["--data-dir", self.dataDirectory]
        var configuration = try ClusterConfiguration(arguments: directory + (file.map { ["--config", $0] } ?? []))
        let declared = configuration.file.flags["--role"].flatMap(NodeRole.init(rawValue:))
        try configuration.assume(configuration.savedRole == .single ? declared ?? .single : configuration.savedRole)
        return configuration
    }

    /// Prints the settings of the next start as a configuration file, each with its source.
    package func show(includingDefaults: Bool) throws {
        let configuration = try self.configuration()
        var values = configuration.flags
        if values["--data-dir"] == ClusterOptions.defaultDataDirectory { values["--data-dir"] = nil }
        if includingDefaults {
            values.merge(try configuration.options().flags.filter { !$0.value.isEmpty }) { set, _ in set }
            for entry in try SettingsReference().entries where values[entry.setting.flag] == nil {
                values[entry.setting.flag] = entry.defaultValue
            }
        }
        let lines = Self.yaml(values) { flag in
            guard configuration.flags[flag] != nil else { return "default" }
            return configuration.fileOrigin(of: flag) ?? (configuration.saved.flags[flag] == nil ? nil : "saved")
        }
        Console().line((lines + configuration.remarks.map { "# \($0)" }).joined(separator: "\n"))
    }

    /// The lines of a configuration file with these values, and after each its source as a comment.
    static func yaml(_ values: [String: String], source: (_ flag: String) -> String?) -> [String] {
        var lines = ["apiVersion: \(SettingsFile.apiVersion)", "kind: \(SettingsFile.kind)"]
        var open: ArraySlice<Substring> = []
        let settings = Setting.all.map { (keys: $0.path.split(separator: "."), setting: $0) }
        for (keys, setting) in settings.sorted(by: { $0.keys.lexicographicallyPrecedes($1.keys) }) {
            guard let text = values[setting.flag] else { continue }
            let shared = zip(open, keys.dropLast()).prefix { $0 == $1 }.count
            for level in shared..<keys.count {
                lines.append(String(repeating: "  ", count: level) + keys[level] + ":")
            }
            lines[lines.count - 1] += " " + setting.form.value(of: text).text
            lines[lines.count - 1] += source(setting.flag).map { "  # \($0)" } ?? ""
            open = keys.dropLast()
        }
        return lines
    }

    /// Checks the settings of the next start, and prints the result. If `file` is given, it is read instead of the
    /// node's configuration file.
    /// - Throws: `BootstrapError` for the first setting that is wrong.
    package func validate(file: String?) throws {
        let configuration = try self.configuration(file: file)
        let options = try configuration.options()
        do {
            try options.checkComponents()
            try options.checkFitsExistingCluster()
            try options.checkCanRestart()
            try LocalCluster(options)?.checkFitsWhatIsThere(changed: configuration.changed)
            let problems = Preflight(options: options).settingProblems
            guard problems.isEmpty else { throw BootstrapError(.badOption, problems.joined(separator: "\n")) }
        } catch {
            throw configuration.explaining(error)
        }
        for remark in configuration.remarks { Console().line("Note: \(remark)") }
        if options.role != configuration.savedRole {
            Console().line("Note: `martlet up` refuses to start until \(options.role.command) has set this machine up.")
        }
        let files = try configuration.filePath.map(SettingsFile.files) ?? []
        Console().line("The settings are valid (\(files.isEmpty ? "no file" : files.joined(separator: ", "))).")
    }

    /// Forgets the saved settings that these keys, sections or flags name, and prints which they were.
    /// - Throws: `BootstrapError` for an unknown key, or for a setting that the node needs.
    package func unset(_ keys: [String]) throws {
        try HostRequirements.check()
        let saved = SavedFlags(dataDirectory: self.dataDirectory)
        var flags = saved.flagsOrThoseOfLastStart
        var applied = saved.appliedFile
        let reference = try SettingsReference()
        let named = try keys.filter { $0 != "config" }.flatMap(reference.entries).map(\.setting)
            .filter { flags[$0.flag] != nil && !["--role", "--data-dir"].contains($0.flag) }
        let fromFile = named.filter { flags[$0.flag] == applied[$0.flag] }
        var forgotten = keys.contains("config") && applied.removeValue(forKey: "--config") != nil ? ["--config"] : []
        for setting in named where !fromFile.contains(where: { $0.flag == setting.flag }) {
            guard !ClusterConfiguration.isNeeded(setting.flag, in: NodeRole(flags: flags)) else {
                throw BootstrapError(.badOption, "the node cannot do without \(setting.path); nothing was changed")
            }
            // No file has this value, so that the next start counts the setting as changed.
            flags[setting.flag] = nil
            applied[setting.flag] = "(unset)"
            forgotten.append(setting.path)
        }
        guard !forgotten.isEmpty else {
            let reason = fromFile.first.map { ": \($0.path) comes from the configuration file, so remove it there" }
            return Console().line("No flag has set that\(reason ?? "").")
        }
        flags["--data-dir"] = self.dataDirectory
        try saved.write(flags)
        try saved.write(appliedFile: applied)
        Console().line("Forgot \(forgotten.joined(separator: ", ")). That takes effect at the next start.")
    }
}
