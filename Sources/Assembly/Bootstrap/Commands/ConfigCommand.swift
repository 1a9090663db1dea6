internal import ArgumentParser
internal import Documents
internal import Linux

/// `martlet config`: the node's settings.
struct ConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Show, check and explain the settings.",
        discussion: """
            Settings come from \(SettingsFile.defaultPath), from the files in \(SettingsFile.defaultPath).d, \
            and from flags. What was set stays set until it is changed, in either way.

            Examples:

              martlet config show                     Print the settings of the next start.
              martlet config explain apiServer.oidc   Describe the keys for OIDC.
              martlet config validate new.yaml        Check a file before you install it.
              martlet config unset kubelet.maxPods    Forget a flag of an earlier start.
            """,
        subcommands: [Show.self, Validate.self, Explain.self, Unset.self, Schema.self]
    )

    /// The configuration with which `martlet up` would start the node.
    private static func configuration(of node: InstalledNode, file: String? = nil) throws -> ClusterConfiguration {
        // To other users the saved settings would seem not to exist.
        if Files.exists(node.dataDir) { try HostRequirements.check() }
        var configuration = try ClusterConfiguration(
            arguments: ["--data-dir", node.dataDir] + (file.map { ["--config", $0] } ?? [])
        )
        let declared = configuration.file.flags["--role"].flatMap(NodeRole.init(rawValue:))
        try configuration.assume(configuration.savedRole == .single ? declared ?? .single : configuration.savedRole)
        return configuration
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print the settings of the next start as a configuration file, each with its source."
        )

        @Flag(help: "Include the settings that have their defaults.") var all = false
        @OptionGroup var node: InstalledNode

        func run() async throws {
            let configuration = try ConfigCommand.configuration(of: self.node)
            var values = configuration.flags
            if values["--data-dir"] == ClusterOptions.defaultDataDirectory { values["--data-dir"] = nil }
            if self.all {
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
    }

    struct Validate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Check the settings of the next start, and the files that they name. Nothing is changed."
        )

        @Argument(help: "A file to check in place of the node's own configuration file.") var file: String?
        @OptionGroup var node: InstalledNode

        func run() async throws {
            let configuration = try ConfigCommand.configuration(of: self.node, file: self.file)
            let options = try configuration.options()
            do {
                try options.checkComponents()
                try options.checkFitsExistingCluster()
            } catch {
                throw configuration.explaining(error)
            }
            for remark in configuration.remarks { Console().line("Note: \(remark)") }
            let files = try configuration.filePath.map(SettingsFile.files) ?? []
            Console().line("The settings are valid (\(files.isEmpty ? "no file" : files.joined(separator: ", "))).")
        }
    }

    struct Explain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Describe the keys of the configuration file.")

        @Argument(help: "A key such as kubelet.maxPods, a section, or a flag without its dashes; by default all.")
        var key: String?
        @Flag(help: "Print the reference page of the user guide.") var markdown = false

        func run() async throws {
            let reference = try SettingsReference()
            let entries = try self.key.map(reference.entries) ?? reference.entries
            let text = self.markdown ? reference.markdown : entries.map(SettingsReference.text).joined(separator: "\n")
            Console().line(String(text.dropLast()))
        }

        func validate() throws {
            if self.markdown, self.key != nil { throw ValidationError("--markdown prints all keys") }
        }
    }

    struct Unset: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Forget saved settings, so that the next start takes them from the file or has their defaults."
        )

        @Argument(help: "Keys, sections, or flags without their dashes.") var keys: [String]
        @OptionGroup var node: InstalledNode

        func run() async throws {
            try HostRequirements.check()
            let saved = SavedFlags(dataDirectory: self.node.dataDir)
            var flags = saved.flagsOrThoseOfLastStart
            let reference = try SettingsReference()
            let named = try self.keys.flatMap(reference.entries).map(\.setting).filter { flags[$0.flag] != nil }
            guard !named.isEmpty else { return Console().line("Nothing of that is saved in \(self.node.dataDir).") }
            for setting in named {
                guard !ClusterConfiguration.isNeeded(setting.flag, in: NodeRole(flags: flags)) else {
                    throw BootstrapError(.badOption, "the node cannot do without \(setting.path); nothing was changed")
                }
                flags[setting.flag] = nil
            }
            flags["--data-dir"] = self.node.dataDir
            try saved.write(flags)
            Console().line("Forgot \(named.map(\.path).joined(separator: ", ")). That takes effect at the next start.")
        }
    }

    struct Schema: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Print the file's JSON schema, for editors.")

        func run() async throws { Console().line(try SettingsReference().schema.text) }
    }
}
