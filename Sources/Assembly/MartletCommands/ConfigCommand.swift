internal import ArgumentParser
internal import Documents
internal import Lifecycle
internal import LocalClusters
internal import Migration
internal import NodeConfiguration
internal import Reporting
internal import Settings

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
        subcommands: [Show.self, Validate.self, Explain.self, Unset.self, Translate.self, Schema.self]
    )

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Print the settings of the next start as a configuration file, each with its source."
        )

        @Flag(help: "Include the settings that have their defaults.") var all = false
        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            try SettingsEditor(dataDirectory: self.node.dataDir).show(includingDefaults: self.all)
        }
    }

    struct Validate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "validate",
            abstract: "Check the settings of the next start, and the files that they name. Nothing is changed."
        )

        @Argument(help: "A file to check in place of the node's own configuration file.") var file: String?
        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            try SettingsEditor(dataDirectory: self.node.dataDir).validate(file: self.file) { options, changed in
                try options.target.checkFitsWhatIsThere(changed: changed)
            }
        }
    }

    struct Explain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "explain",
            abstract: "Describe the keys of the configuration file."
        )

        @Argument(help: "A key such as kubelet.maxPods, a section, or a flag without its dashes; by default all.")
        var key: String?
        @Flag(help: "Print the reference page of the user guide.") var markdown = false

        func run() async throws {
            let settings = try self.key.map(SettingsEditor.settings) ?? NodeSettings.schema.settings
            let text = self.markdown ? SettingsFile.referencePage : settings.map(\.explanation).joined(separator: "\n")
            Console().line(String(text.dropLast()))
        }

        func validate() throws {
            if self.markdown, self.key != nil { throw ValidationError("--markdown prints all keys") }
        }
    }

    struct Translate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "translate",
            abstract: "Print the configuration file that corresponds to k3s' config.yaml."
        )

        @Argument(help: "k3s' config.yaml, and then the files of its config.yaml.d.") var files: [String]

        func run() async throws {
            let translation = try K3sConfiguration(paths: self.files)
            Console().line(translation.text)
            for key in translation.untranslated {
                Console(standardError: true).warning("\(key) has no counterpart")
            }
        }
    }

    struct Unset: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "unset",
            abstract: "Forget saved settings, so that the next start takes them from the file or has their defaults."
        )

        @Argument(help: "Keys, sections, or flags without their dashes; `config` is the path of the file.")
        var keys: [String]
        @OptionGroup var node: InstalledNodeFlag

        func run() async throws { try SettingsEditor(dataDirectory: self.node.dataDir).unset(self.keys) }
    }

    struct Schema: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "schema",
            abstract: "Print the file's JSON schema, for editors."
        )

        func run() async throws { Console().line(SettingsFile.jsonSchema) }
    }
}
