internal import Backup
internal import Documents
internal import Linux
package import NodeConfiguration
internal import Reporting
package import Settings
internal import Supervision

/// The settings of this machine's node, as `martlet config` shows, checks and changes them.
package struct SettingsEditor {
    private let dataDirectory: String

    /// Refers to the node in a data directory, which need not exist.
    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    /// The configuration with which `martlet up` would start the node.
    private func configuration(file: String? = nil) throws -> ClusterConfiguration {
        // Without root, the saved settings would be unreadable and seem not to exist.
        if Files.exists(self.dataDirectory) { try HostRequirements.check() }
        var given = NodeDocument()
        // The configuration file chooses the data directory unless the user has named one.
        if self.dataDirectory != SettingsFile.dataDirectory { given[\.$dataDirectory] = self.dataDirectory }
        var configuration = try ClusterConfiguration(commandLine: given, filePath: file.map(Files.absolute))
        let declared = configuration.file[\.$role] ?? .single
        try configuration.assume(configuration.savedRole == .single ? declared : configuration.savedRole)
        return configuration
    }

    /// Prints the settings of the next start as a configuration file, each with its source.
    package func show(includingDefaults: Bool) throws {
        let configuration = try self.configuration()
        try configuration.file.problems.check()
        var values = NodeDocument()
        if includingDefaults {
            for setting in NodeSettings.schema.settings where setting.defaultText != nil {
                if setting.traits.contains(.differsWhenSet) { continue }
                values.set(setting, to: setting.defaultValue, origin: .flag)
            }
            values.merge(try configuration.options().document)
        }
        var set = configuration.settings
        if configuration.dataDirectory == NodeSettings.defaults.dataDirectory { set[\.$dataDirectory] = nil }
        set[\.$role] = configuration.record.role
        values.merge(set)
        let saved = configuration.saved.record.settings
        let lines = values.yaml { setting in
            guard let entry = set.entries[setting] else { return "default" }
            return entry.origin.place ?? (saved.entries[setting] == nil ? nil : "saved")
        }
        let head = ["apiVersion: \(SettingsFile.apiVersion)", "kind: \(SettingsFile.kind)"]
        Console().line((head + lines + configuration.notes.map { "# \($0)" }).joined(separator: "\n"))
    }

    /// Checks the settings of the next start, and prints the result. If `file` is given, it is read instead of the
    /// node's configuration file.
    /// - Parameter check: a further check of the options, and of the settings that have changed.
    /// - Throws: `BootstrapError`, which lists the problems.
    package func validate(file: String?, check: (ClusterOptions, Set<SettingDescriptor>) throws -> Void) throws {
        let configuration = try self.configuration(file: file)
        let options = try configuration.options()
        var problems = options.componentProblems()
        problems.add(failureOf: options.checkFitsExistingCluster)
        problems.add(failureOf: options.checkKeepsStore)
        problems.add(failureOf: options.checkCanRestart)
        problems.add(failureOf: { try check(options, configuration.changed) })
        for problem in Preflight(options: options).settingProblems { problems.add(problem) }
        try problems.check()
        for note in configuration.notes { Console().note("\(note)") }
        BackupSchedule.notes(on: options).forEach(Console().emit)
        if options.role != configuration.savedRole {
            Console().note("\(command: .up()) refuses to start until \(options.role.command) has set this machine up.")
        }
        let files = try configuration.filePath.map(SettingsFile.files) ?? []
        Console().line("The settings are valid (\(files.isEmpty ? "no file" : files.joined(separator: ", "))).")
    }

    /// Returns the settings that a key, a section, or a flag without its dashes names. Throws if there are none.
    package static func settings(named name: String) throws -> [SettingDescriptor] {
        let found = NodeSettings.schema.settings(named: name)
        guard found.isEmpty else { return found }
        let hint = SettingsSchema<NodeSettings>.hint(name, among: NodeSettings.schema.settings.map(\.key))
        throw BootstrapError(.badOption, "there is no key \(name)\(hint)")
    }

    /// Forgets the saved settings that these keys, sections or flags name, and prints which they were.
    /// - Throws: `BootstrapError` for an unknown key, or for a setting that the node needs.
    package func unset(_ keys: [String]) throws {
        try HostRequirements.check()
        let saved = SavedSettings(dataDirectory: self.dataDirectory)
        try saved.check()
        var record = saved.record
        var applied = saved.appliedFile
        let named = try keys.filter { $0 != "config" }.flatMap(Self.settings)
            .filter { record.settings.entries[$0] != nil && $0 != NodeSettings.descriptor(\.$dataDirectory) }
        let fromFile = named.filter { record.settings.agrees(with: applied.settings, on: $0) }
        var forgotten = keys.contains("config") && applied.path.take() != nil ? ["--config"] : []
        for setting in named where !fromFile.contains(setting) {
            guard !ClusterConfiguration.isNeeded(setting, in: record.role ?? .single) else {
                throw BootstrapError(.badOption, "the node cannot do without \(setting.key); nothing was changed")
            }
            record.settings.entries[setting] = nil
            // No file has this value, so that the next start counts the setting as changed.
            applied.settings.set(setting, to: "(unset)", origin: .saved)
            forgotten.append(setting.key)
        }
        guard !forgotten.isEmpty else {
            let reason = fromFile.first.map { ": \($0.key) comes from the configuration file, so remove it there" }
            return Console().line("No flag has set that\(reason ?? "").")
        }
        record.settings[\.$dataDirectory] = self.dataDirectory
        try saved.write(record)
        try saved.write(applied)
        Console().line("Forgot \(forgotten.joined(separator: ", ")). That takes effect at the next start.")
    }
}
