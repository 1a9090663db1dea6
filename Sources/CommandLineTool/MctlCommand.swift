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
        ]
    )

    package init() {}

    /// Runs a command line in kubectl's syntax; its first word is the program's name.
    package static func run(commandLine: [String]) async {
        let arguments = JoinedValues.parted(Array(commandLine.dropFirst()))
        await Self.main(BooleanFlags.normalized(LeadingOptions.moved(arguments)))
    }
}
