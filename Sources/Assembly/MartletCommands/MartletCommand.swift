package import ArgumentParser
internal import Hosting
internal import Linux
internal import Logging
internal import Logs
internal import Supervision

/// `martlet`: Kubernetes in one binary.
package struct MartletCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "martlet",
        abstract: "Kubernetes in one binary.",
        discussion: """
            Examples:

              martlet up --detach      Start a cluster here, with or without root.
              martlet mctl get pods    Use it as with kubectl.
              martlet init             Start a cluster that other machines can join.
              martlet reset            Remove the cluster from this machine.
            """,
        version: ProgramVersion.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Cluster",
                subcommands: [
                    UpCommand.self, StopCommand.self, ResetCommand.self, ConfigCommand.self, KubeconfigCommand.self,
                    ImageCommand.self, InstallCommand.self, UninstallCommand.self,
                ]
            ),
            CommandGroup(name: "Development", subcommands: [EnvtestCommand.self]),
            CommandGroup(
                name: "Troubleshooting",
                subcommands: [StatusCommand.self, CheckCommand.self, NodeLogsCommand.self, SupportBundleCommand.self]
            ),
            CommandGroup(
                name: "Multi-node",
                subcommands: [
                    InitCommand.self, JoinCommand.self, TokenCommand.self, LeaveCommand.self, NodeCommand.self,
                ]
            ),
            CommandGroup(
                name: "Maintenance",
                subcommands: [
                    UpgradeCommand.self, BackupCommand.self, RestoreCommand.self, RecoverCommand.self,
                    MigrateCommand.self, CertsCommand.self, SecretsCommand.self, SnapshotCommand.self,
                ]
            ),
            CommandGroup(
                name: "Component",
                subcommands: [
                    APIServerCommand.self, StoreCommand.self, SchedulerCommand.self, ControllerManagerCommand.self,
                    KubeletCommand.self, ServiceProxyCommand.self, DNSCommand.self, RuntimeCommand.self,
                    CloudControllerManagerCommand.self, CloudProviderCommand.self,
                ]
            ),
            CommandGroup(name: "Other", subcommands: [VersionCommand.self]),
        ]
    )

    /// Made by the argument parser.
    package init() {}

    /// Runs the command line and exits. `martlet up` starts before the process has a second thread.
    package static func start() -> Never {
        CurrentProcess.limitFreedMemory()
        LoggingSystem.bootstrap { LogSink().logger(component: $0).handler }
        do {
            if let purpose = Self.rootlessPurpose { try RootlessCluster(for: purpose)?.enter() }
        } catch {
            Self.fail(error)
        }
        guard CommandLine.arguments.dropFirst().first == UpCommand.configuration.commandName else {
            AsyncMain.run {
                do {
                    var command = try Self.parseAsRoot()
                    if var command = command as? any AsyncParsableCommand {
                        try await command.run()
                    } else {
                        try command.run()
                    }
                } catch {
                    Self.fail(error)
                }
            }
        }
        do {
            var command = try Self.parseAsRoot()
            try command.run()
        } catch {
            Self.fail(error)
        }
        Self.exit()
    }

    /// The effect of the command line on the cluster of an ordinary user; nil if it has nothing to do with that.
    private static var rootlessPurpose: RootlessCluster.Purpose? {
        let words = CommandLine.arguments.dropFirst()
        guard !words.contains(where: ["-h", "--help"].contains) else { return nil }
        let commands: [RootlessCluster.Purpose: [any ParsableCommand.Type]] = [
            .create: [UpCommand.self], .restore: [RestoreCommand.self], .stop: [StopCommand.self],
            .remove: [ResetCommand.self],
            .use: [
                ConfigCommand.self, KubeconfigCommand.self, ImageCommand.self, StatusCommand.self, CheckCommand.self,
                NodeLogsCommand.self, SupportBundleCommand.self, UpgradeCommand.self, BackupCommand.self,
                CertsCommand.self, SecretsCommand.self,
            ],
        ]
        return commands.first { $0.value.contains { $0.configuration.commandName == words.first } }?.key
    }

    private static func fail(_ error: any Error) -> Never {
        Self.exit(withError: (error as? ExitStatus).map { ExitCode($0.code) } ?? error)
    }
}
