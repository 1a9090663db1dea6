internal import ArgumentParser

/// The flags that say which of a machine's clusters is meant, for commands that must work even if it is half removed.
package struct ClusterLocation: ParsableArguments {
    /// The path of the node's data directory.
    @Option(help: "The node's data directory.") package var dataDir = SettingsFile.dataDirectory
    @Option(help: "The node's state directory.") var stateDir = SettingsFile.stateDirectory
    @Option(help: "Path of the admin kubeconfig, in case the directories no longer record it.")
    var kubeconfig = ClusterOptions.defaultKubeconfigPath

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Returns the default options of a cluster in these directories. Throws `BootstrapError` for an unusable path.
    package func options() throws -> ClusterOptions {
        let paths = ["--data-dir": self.dataDir, "--state-dir": self.stateDir, "--kubeconfig": self.kubeconfig]
        return try ClusterFlags.checked(SavedFlags.arguments(paths)).options()
    }
}
