internal import ArgumentParser
internal import Hosting
internal import Node
internal import Supervision

/// `martlet uninstall`: returns the machine to its state before `martlet install`.
struct UninstallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uninstall",
        abstract: "Remove the machine's cluster as `martlet reset` does, and then the service and the program.",
        discussion: "Local volumes that hold data stay, unless --delete-volumes is given or you confirm their deletion."
    )

    @OptionGroup var logging: LoggingFlags
    @OptionGroup var removal: RemovalFlags

    func run() async throws {
        try HostRequirements.check()
        let options = try ClusterOptions(dataDirectory: SettingsFile.dataDirectory)
        try await Installer(options, console: Console(), logger: self.logging.logger()).uninstall(self.removal.value)
    }
}
