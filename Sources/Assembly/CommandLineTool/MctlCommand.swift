package import ArgumentParser
internal import ClientSession
internal import Linux

/// `mctl`: kubectl's verbs, flags and output over the binary protocol.
package struct MctlCommand: AsyncParsableCommand {
    /// The names under which the program `martlet` is this client.
    package static let names = ["mctl", "kubectl"]

    package static let configuration = CommandConfiguration(
        commandName: ClientProgram.name,
        abstract: "Control a Kubernetes cluster.",
        groupedSubcommands: [
            CommandGroup(
                name: "Reading",
                subcommands: [
                    GetCommand.self, DescribeCommand.self, TreeCommand.self, EventsCommand.self, TopCommand.self,
                    WaitCommand.self, HistoryCommand.self, DashboardCommand.self,
                ]
            ),
            CommandGroup(
                name: "Writing",
                subcommands: [
                    ApplyCommand.self, DiffCommand.self, CreateCommand.self, RunCommand.self, ExposeCommand.self,
                    SetCommand.self, EditCommand.self, PatchCommand.self, ReplaceCommand.self, LabelCommand.self,
                    AnnotateCommand.self, ScaleCommand.self, AutoscaleCommand.self, RolloutCommand.self,
                    DeleteCommand.self, UndoCommand.self,
                ]
            ),
            CommandGroup(
                name: "Troubleshooting",
                subcommands: [
                    WhyCommand.self, LogsCommand.self, ExecCommand.self, AttachCommand.self, PortForwardCommand.self,
                    CopyCommand.self, ProxyCommand.self, DebugCommand.self,
                ]
            ),
            CommandGroup(
                name: "Cluster",
                subcommands: [
                    ClusterInfoCommand.self, APIResourcesCommand.self, APIVersionsCommand.self, ExplainCommand.self,
                    AuthCommand.self, CertificateCommand.self, CordonCommand.self, UncordonCommand.self,
                    DrainCommand.self, TaintCommand.self,
                ]
            ),
            CommandGroup(
                name: "Client",
                subcommands: [
                    ClientConfigCommand.self, CompletionCommand.self, KustomizeCommand.self, PluginCommand.self,
                    ClientVersionCommand.self,
                ]
            ),
        ]
    )

    package init() {}

    /// Runs a command line in kubectl's syntax; its first word is the program's name. Exits if the command fails.
    package static func run(commandLine: [String]) async {
        let arguments = Array(commandLine.dropFirst())
        if arguments.first == Completions.request { return await Completions.answer(Array(arguments.dropFirst())) }
        do {
            let invocation = try Preferences.load().invocation(arguments)
            if invocation.isUnknown { try PluginCommand.replaceProcess(with: arguments) }
            guard var command = try invocation.parse() else {
                return StandardTerminal().write(lines: [invocation.help])
            }
            try await command.run()
        } catch let status as ExitCode {
            CurrentProcess.exit(status.rawValue)
        } catch {
            StandardTerminal().writeError(TerminalStyle.harmless(CommandError.describe(error)) + "\n")
            CurrentProcess.exit((error as? CommandError)?.exitCode ?? 1)
        }
    }
}
