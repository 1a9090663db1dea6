internal import ArgumentParser
internal import Hosting
internal import NodeConfiguration
internal import Reporting
internal import Settings
internal import Supervision

/// `martlet install`: this program as a service of the machine.
struct InstallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "install",
        abstract: "Copy this program to /usr/local/bin, and start a cluster with it now and at each boot.",
        discussion: """
            Takes the flags of `martlet up`, and works with systemd, OpenRC or neither. If Martlet is installed \
            already, the node restarts with this program, and its pods keep running. If the node does not start, \
            the machine is left as it was.
            """
    )

    @Flag(help: "Only install the files, before `martlet init`, `join` or `restore`.") var noStart = false
    @Flag(help: "Also run a sample Deployment and Service, and show that they answer.") var sample = false
    @OptionGroup var node: NodeFlags
    @OptionGroup var logging: LoggingFlags

    func validate() throws {
        guard self.noStart, self.sample || self.node.config != nil || !self.node.document.isEmpty else { return }
        throw ValidationError("--no-start saves no settings: give them to the command that starts the node")
    }

    func run() async throws {
        try HostRequirements.check()
        var configuration = try self.node.configuration()
        try configuration.assume(configuration.savedRole)
        try configuration.avoidHostNetworks()
        let flags = self.noStart ? nil : Array(CommandLine.arguments.dropFirst(2))
        try await Installer.using(configuration.options(), logger: self.logging.logger()) { installer in
            try await BootstrapError.advising { try await installer.install(startingWith: flags) }
        }
    }
}
