internal import ArgumentParser

/// The arguments of `martlet migrate` that name the former cluster's files.
package struct MigrationFlags: ParsableArguments {
    @Argument(help: "The file of `etcdctl snapshot save` or `k3s etcd-snapshot save`, which may be zipped.")
    var snapshot: String

    @Option(
        help: ArgumentHelp(
            "The cluster's keys: /etc/kubernetes/pki, /var/lib/rancher/k3s/server/tls, or a copy.",
            valueName: "directory"
        )
    )
    var pki: String

    @Option(
        help: ArgumentHelp(
            "The cluster's EncryptionConfiguration; by default the one that its API server named.",
            valueName: "file"
        )
    )
    var encryptionProviderConfig: String?

    @Flag(help: "Say what was found and what will differ, and change nothing.") var dryRun = false

    /// Creates the flags for the argument parser to fill in.
    package init() {}
}
