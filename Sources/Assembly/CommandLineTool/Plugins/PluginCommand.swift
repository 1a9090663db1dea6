internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Linux

/// `mctl plugin list`. A program `kubectl-foo-bar` on the `PATH` is the command `foo bar`.
struct PluginCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plugin",
        abstract: "List the plugins on the PATH.",
        subcommands: [List.self]
    )
    private static let prefixes = MctlCommand.names.map { $0 + "-" }

    /// The path by which a plugin can run this client. The program `martlet` is the client only behind a link with one
    /// of its names.
    private static var clientPath: String? {
        let own = UserProgram.own.path
        return ([own, Files.parent(own) + "/mctl"] + CommandLine.arguments.prefix(1))
            .filter { MctlCommand.names.contains($0.parts("/").last ?? "") }
            .compactMap(UserProgram.init).first.map { Files.absolute($0.path) }
    }

    /// Becomes the plugin with the longest name that the arguments begin with. Returns if there is none.
    static func replaceProcess(with arguments: [String]) throws {
        let words = arguments.prefix { !$0.hasPrefix("-") && !$0.contains("/") }.map { $0.replacing("-", with: "_") }
        for count in words.indices.reversed().map({ $0 + 1 }) {
            for prefix in Self.prefixes {
                guard var plugin = UserProgram(prefix + words[..<count].joined(separator: "-")) else { continue }
                plugin.environment["KUBECTL_PATH"] = Self.clientPath
                try plugin.replaceProcess(Array(arguments[count...]))
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the programs whose names begin with kubectl- or mctl-."
        )

        @Flag(help: "Print names instead of paths.") var nameOnly = false

        func run() async throws {
            for directory in UserProgram.directories where !Files.exists(directory) {
                let cause = "open \(directory): no such file or directory"
                let note = "Unable to read directory \"\(directory)\" from your PATH: \(cause). Skipping...\n"
                StandardTerminal().writeError(note)
            }
            let found = UserProgram.directories.flatMap { directory in
                ((try? Files.names(in: directory)) ?? []).sorted()
                    .filter { name in
                        PluginCommand.prefixes.contains { name.hasPrefix($0) }
                            && UserProgram("\(directory)/\(name)") != nil
                    }
                    .map { self.nameOnly ? $0 : "\(directory)/\($0)" }
            }
            guard !found.isEmpty else { throw CommandError("unable to find any kubectl plugins in your PATH") }
            StandardTerminal().write(lines: ["The following compatible plugins are available:", ""] + found)
        }
    }
}
