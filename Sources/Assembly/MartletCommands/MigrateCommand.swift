internal import ArgumentParser
internal import Core
internal import Migration
internal import Reporting
internal import Supervision

/// `martlet migrate`: starts a control plane with the objects and keys of a kubeadm or k3s cluster.
struct MigrateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "migrate",
        abstract: "Check a kubeadm or k3s cluster, or start a control plane with its objects and keys.",
        discussion: """
            To learn beforehand what would not work here, on any machine and without root:

              martlet migrate --check          Look at the cluster of kubectl's current context.
              martlet migrate --check FOLDER   Look at a folder of manifests.

            Given a snapshot, the command first says what it has found and what will differ. The new control \
            plane has the same objects, CAs, address ranges and service account keys, so kubeconfigs and tokens stay \
            valid. It takes over the former API server's flags; those on the command line and in the \
            configuration file override them.

            The snapshot and the keys are only read, and a machine that has a Martlet cluster is refused. The data \
            of volumes are not in a snapshot.
            """
    )

    @Argument(
        help:
            "The file of `etcdctl snapshot save` or `k3s etcd-snapshot save`, zipped or not. With --check, a folder."
    )
    var snapshot: String?

    @Option(
        help: ArgumentHelp(
            "The cluster's keys: /etc/kubernetes/pki, /var/lib/rancher/k3s/server/tls, or a copy.",
            valueName: "directory"
        )
    )
    var pki: String?

    @Option(
        help: ArgumentHelp(
            "The cluster's EncryptionConfiguration; by default the one that its API server named.",
            valueName: "file"
        )
    )
    var encryptionProviderConfig: String?

    @Flag(help: "Say what was found and what will differ, and change nothing.") var dryRun = false
    @Flag(help: "List the objects that would not work here, and change nothing. The status is 1 if there are any.")
    var check = false
    @OptionGroup var node: NodeFlags
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func validate() throws {
        if self.check, self.pki != nil || self.dryRun || self.encryptionProviderConfig != nil {
            throw ValidationError("--check reads no snapshot and no keys: for those, use --dry-run")
        }
        if !self.check, self.snapshot == nil || self.pki == nil {
            throw ValidationError("name a snapshot and --pki, or use --check")
        }
    }

    func run() async throws {
        guard let snapshot, let pki else { return try await self.runCheck() }
        try HostRequirements.check()
        let source = ClusterMigration.Source(
            snapshot: snapshot,
            pki: pki,
            encryptionProviderConfig: self.encryptionProviderConfig,
            dryRun: self.dryRun
        )
        let migration = ClusterMigration(source, confirmation: self.confirmation.value, logger: self.logging.logger())
        try await BootstrapError.advising { try await migration.run(self.node.configuration()) }
    }

    private func runCheck() async throws {
        let check =
            if let folder = self.snapshot {
                try MigrationCheck(manifestsAt: folder)
            } else {
                try await MigrationCheck.ofCurrentCluster(logger: self.logging.logger())
            }
        let (text, needsChanges) = check.report
        Console().line(text)
        if needsChanges { throw ExitCode.failure }
    }
}
