internal import ArgumentParser
internal import Hosting
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// `martlet uninstall`: returns the machine to its state before `martlet install`.
struct UninstallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uninstall",
        abstract: "Remove the machine's cluster as `martlet reset` does, and then the service and the program.",
        discussion: "Local volumes that hold data stay, unless --delete-volumes is given or you confirm their deletion."
    )

    @Flag(help: "Only stop the node, and keep its data and pods, as for a change to a package.") var keepCluster = false
    @OptionGroup var logging: LoggingFlags
    @OptionGroup var removal: RemovalFlags

    func validate() throws {
        guard self.keepCluster, self.removal.deleteVolumes else { return }
        throw ValidationError("--keep-cluster and --delete-volumes exclude each other")
    }

    func run() async throws {
        try HostRequirements.check(otherwise: "\(command: .reset) removes your own cluster; then delete the program")
        let options = try ClusterOptions(dataDirectory: SettingsFile.dataDirectory)
        try await Installer.using(options, logger: self.logging.logger()) { installer in
            try await NodeOperation.run(self.keepCluster ? .stop : .reset, in: options.dataDirectory) { operation in
                if self.keepCluster { return try await installer.uninstallKeepingCluster(as: operation) }
                try await installer.uninstall(self.removal.value, as: operation)
            }
        }
    }
}
