package import ArgumentParser

/// `martlet`: Kubernetes in one binary.
package struct MartletCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "martlet",
        abstract: "Kubernetes in one binary.",
        version: ProgramVersion.text,
        subcommands: [
            UpCommand.self, InitCommand.self, JoinCommand.self, TokenCommand.self, CertsCommand.self,
            UpgradeCommand.self, BackupCommand.self, RestoreCommand.self, RecoverCommand.self, NodeCommand.self,
            StopCommand.self, LeaveCommand.self, ResetCommand.self, ImageCommand.self, APIServerCommand.self,
            StoreCommand.self,
            SchedulerCommand.self, ControllerManagerCommand.self, KubeletCommand.self, ServiceProxyCommand.self,
            DNSCommand.self, RuntimeCommand.self, SnapshotCommand.self, SecretsCommand.self, BenchCommand.self,
            CloudControllerManagerCommand.self, CloudProviderCommand.self, VersionCommand.self,
        ]
    )

    /// Made by the argument parser.
    package init() {}

    /// Runs the command line and exits. `martlet up` is begun before the process has a second thread.
    package static func start() -> Never {
        guard CommandLine.arguments.dropFirst().first == UpCommand.configuration.commandName else {
            AsyncMain.run { await Self.main() }
        }
        do {
            var command = try Self.parseAsRoot()
            try command.run()
        } catch {
            Self.exit(withError: error)
        }
        Self.exit()
    }
}
