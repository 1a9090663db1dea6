internal import ArgumentParser
internal import Lifecycle
internal import LocalClusters
internal import NodeConfiguration
internal import Reporting
internal import Settings

extension ControlPlaneEndpoint: ExpressibleByArgument {}

/// The flag that locates a node that has been started on this machine. Its other settings are read from its last start.
struct InstalledNodeFlag: ParsableArguments {
    @Option(help: "The node's data directory.") var dataDir = SettingsFile.dataDirectory

    func options() throws -> ClusterOptions { try InstalledNode.options(in: self.dataDir) }

    func nodeOptions() throws -> ClusterOptions { try InstalledNode.nodeOptions(in: self.dataDir) }
}

/// The flags that say which of a machine's clusters is meant, for commands that must work even if it is half removed.
struct ClusterLocation: ParsableArguments {
    @Option(help: "The node's data directory.") var dataDir = SettingsFile.dataDirectory
    @Option(help: "The node's state directory.") var stateDir = SettingsFile.stateDirectory
    @Option(help: "Path of the admin kubeconfig, in case the directories no longer record it.")
    var kubeconfig = NodeSettings.defaults.kubeconfig

    /// Returns the default options of a cluster in these directories. Throws `BootstrapError` for an unusable path.
    func options() throws -> ClusterOptions {
        try ClusterOptions(dataDirectory: self.dataDir, stateDirectory: self.stateDir, kubeconfig: self.kubeconfig)
    }
}

/// The flag of commands that ask before they destroy something.
struct ConfirmationFlag: ParsableArguments {
    @Flag(
        name: [.customShort("f"), .long, .customShort("y"), .customLong("yes")],
        help: "Proceed without asking. Nothing is asked either where the input is not a terminal."
    )
    var force = false

    var value: Confirmation { Confirmation(force: self.force) }
}

/// The flags of the commands that remove a node from this machine.
struct RemovalFlags: ParsableArguments {
    @OptionGroup var confirmation: ConfirmationFlag
    @Flag(help: "Also delete the local volumes that hold data; --force alone keeps them.") var deleteVolumes = false

    var value: Removal { Removal(self.confirmation.value, deleteVolumes: self.deleteVolumes) }
}
