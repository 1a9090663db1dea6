internal import ArgumentParser
internal import Core
internal import Lifecycle
internal import LocalClusters
internal import Reporting
internal import Supervision

/// `martlet restore`: restores a control plane from a backup, in place or on another machine.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Start a control plane from a backup, here or on another machine, or bring back a worker's volumes.",
        discussion: """
            A node that is on this machine is stopped with its pods, and its store and keys are moved aside. Its \
            volumes and images stay. Volumes that only the backup has are restored. A machine that is no node of the \
            backup's cluster takes the name of the backup's node, to which those volumes are bound.

            The control plane is the store's only member; further ones join it. Address ranges, DNS domain, feature \
            gates, ingress and load balancer settings, and the API server's settings are those of the backup. \
            --control-plane-endpoint and --control-plane-vip replace the backup's load balancer and virtual IP; this \
            node's IP as the endpoint does away with both.

            The backup of a worker holds only its volumes. Restore it on that worker, or on its replacement before \
            that joins under the same name. The node is stopped only for --volumes.

            In a cluster of `martlet up --nodes`, all nodes are stopped, the control plane that made the backup is \
            restored, and the others join it again. After a reset, first make that cluster anew.
            """
    )

    @Argument(help: "The archive that `martlet backup` made.") var path: String
    @Option(help: "The file with the age identity or the passphrase of an encrypted backup.") var keyFile: String?
    @Flag(help: "Also restore the volumes that this machine still has; their present data are moved aside.")
    var volumes = false
    @OptionGroup var node: NodeFlags
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let restore = try NodeRestore(
            path: self.path,
            keyFile: self.keyFile,
            volumes: self.volumes,
            confirmation: self.confirmation.value,
            logger: self.logging.logger()
        )
        try await BootstrapError.advising {
            try await restore.runOnTarget(self.node.configuration(setsUpAnew: true))
        }
    }
}
