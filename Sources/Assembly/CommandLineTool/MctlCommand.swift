package import ArgumentParser

/// `mctl`: kubectl's verbs, flags and output over the binary protocol.
package struct MctlCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "mctl",
        abstract: "Control a Kubernetes cluster.",
        subcommands: [
            GetCommand.self, DescribeCommand.self, ApplyCommand.self, CreateCommand.self, DeleteCommand.self,
            PatchCommand.self, EditCommand.self, LabelCommand.self, AnnotateCommand.self,
            LogsCommand.self, ExecCommand.self, AttachCommand.self, PortForwardCommand.self, CopyCommand.self,
            ProxyCommand.self, DebugCommand.self, ScaleCommand.self, RolloutCommand.self, TopCommand.self,
            AutoscaleCommand.self, CordonCommand.self, UncordonCommand.self, DrainCommand.self,
            ClientVersionCommand.self,
        ]
    )

    package init() {}

    /// Runs a command line in kubectl's syntax; its first word is the program's name.
    package static func run(commandLine: [String]) async {
        let arguments = JoinedValues.parted(Array(commandLine.dropFirst()))
        await Self.main(BooleanFlags.normalized(LeadingOptions.moved(arguments)))
    }
}

/// Supports kubectl's syntax for Boolean flags with a value: `--share-processes=false`.
package enum BooleanFlags {
    /// The flags that have a `--no-` form.
    private static let deniable: Set<String> = [
        "attach", "keep-annotations", "keep-init-containers", "keep-labels", "keep-liveness", "keep-readiness",
        "keep-startup", "share-processes", "wait", "watch",
    ]
    /// The flags that are off unless they are given.
    private static let plain: Set<String> = [
        "all", "all-namespaces", "append-server-path", "arguments-only", "containers", "disable-filter", "follow",
        "force", "force-conflicts", "ignore-not-found", "no-headers", "no-preserve", "now", "overwrite", "previous",
        "quiet", "recursive", "replace", "same-node", "server-side", "show-capacity", "show-kind", "show-labels",
        "show-managed-fields", "stdin", "sum", "timestamps", "tty",
        "client", "delete-emptydir-data", "ignore-daemonsets",
    ]

    /// Rewrites `--flag=true` and `--flag=false` to their forms without a value. Arguments after `--` are unchanged.
    package static func normalized(_ arguments: [String]) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        return arguments[..<end].flatMap { argument -> [String] in
            let parts = argument.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard argument.hasPrefix("--"), parts.count == 2 else { return [argument] }
            let name = String(parts[0].dropFirst(2))
            guard Self.deniable.contains(name) || Self.plain.contains(name) else { return [argument] }
            switch parts[1] {
            case "true": return ["--\(name)"]
            case "false": return Self.deniable.contains(name) ? ["--no-\(name)"] : []
            default: return [argument]
            }
        } + arguments[end...]
    }
}

/// Supports kubectl's syntax for values joined to their option's letter: `-oyaml`, `-lapp=web`.
package enum JoinedValues {
    /// The short options that take a value in every command that has them.
    private static let letters: Set<Character> = ["c", "l", "n", "o"]

    /// Splits joined values into separate arguments. Arguments after `--` are unchanged.
    package static func parted(_ arguments: [String]) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        return arguments[..<end].flatMap { argument -> [String] in
            let value = argument.dropFirst(2)
            guard argument.first == "-", let letter = argument.dropFirst().first, Self.letters.contains(letter),
                let first = value.first, first != "="
            else { return [argument] }
            return ["-\(letter)", String(value)]
        } + arguments[end...]
    }
}

/// Supports global options before the command's name: `mctl -n shop get pods`.
package enum LeadingOptions {
    private static let names = ["-n", "--namespace", "--context", "--kubeconfig"]

    /// Moves leading global options behind the command's full name, where the parser expects them.
    package static func moved(_ arguments: [String]) -> [String] {
        var (command, options): ([String], [String]) = ([], [])
        var subcommands = MctlCommand.configuration.subcommands
        var rest = arguments[...]
        while let argument = rest.first {
            if let next = subcommands.first(where: { Self.isName(argument, of: $0) }) {
                command.append(argument)
                subcommands = next.configuration.subcommands
                rest = rest.dropFirst()
            } else if Self.names.contains(argument) {
                options += rest.prefix(2)
                rest = rest.dropFirst(2)
            } else if Self.names.contains(where: { argument.hasPrefix("\($0)=") }) {
                options.append(argument)
                rest = rest.dropFirst()
            } else {
                break
            }
        }
        return command + options + rest
    }

    private static func isName(_ argument: String, of command: any ParsableCommand.Type) -> Bool {
        let configuration = command.configuration
        return configuration.commandName == argument || configuration.aliases.contains(argument)
    }
}
