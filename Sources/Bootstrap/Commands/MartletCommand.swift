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
}
