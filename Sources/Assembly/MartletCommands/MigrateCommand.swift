internal import ArgumentParser
internal import Cluster
internal import Core

/// `martlet migrate`: starts a control plane with the objects and keys of a kubeadm or k3s cluster.
struct MigrateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "migrate",
        abstract: "Start a control plane with the objects and keys of a kubeadm or k3s cluster.",
        discussion: """
            The command first says what it has found and what will differ. The new control plane has the same \
            objects, CAs, address ranges and service account keys, so kubeconfigs and tokens stay valid. It takes \
            over the former API server's flags; those on the command line and in the configuration file override them.

            The snapshot and the keys are only read, and a machine that has a Martlet cluster is refused. The data \
            of volumes are not in a snapshot.
            """
    )

    @OptionGroup var source: MigrationFlags
    @OptionGroup var node: NodeFlags
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let migration = Migration(self.source, confirmation: self.confirmation, logger: self.logging.logger())
        let arguments = Array(CommandLine.arguments.dropFirst(2))
        try await BootstrapError.advising { try await migration.run(ClusterConfiguration(arguments: arguments)) }
    }
}
