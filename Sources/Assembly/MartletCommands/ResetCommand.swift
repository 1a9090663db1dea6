internal import ArgumentParser
internal import Lifecycle
internal import LocalClusters
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// `martlet reset`: returns the machine to its state before `martlet up`.
struct ResetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset",
        abstract: "Remove a cluster: processes, containers, mounts, links, rules and files.",
        discussion: """
            Asks before it begins, where there is a terminal to ask at. Of the directories only what Martlet made is \
            removed; one that is no cluster's is refused. Local volumes that hold data stay, unless \
            --delete-volumes is given or you confirm their deletion at the terminal.
            """
    )

    @OptionGroup var cluster: ClusterLocation
    @OptionGroup var logging: LoggingFlags

    @OptionGroup var removal: RemovalFlags

    func run() async throws {
        let options = try self.cluster.options()
        try HostRequirements.check()
        try await NodeOperation.run(.reset, in: options.dataDirectory) { try await self.reset(options, as: $0) }
    }

    private func reset(_ options: ClusterOptions, as operation: NodeOperation) async throws {
        let console = Console()
        let plan = try ResetPlan(options)
        if plan.isEmpty, options.dataDirectory == SettingsFile.dataDirectory { try SettingsFile.checkDefault() }
        if let directory = PrivateNetwork.userDirectory {
            console.line("This cluster runs without root. Its /etc and /var are not the machine's: see \(directory).")
        }
        let deletesVolumes = try self.removal.value.ask(
            about: plan,
            heading: "This removes for good:",
            console: console
        )
        let logger = self.logging.logger()
        let teardown = options.teardown(plan, as: operation, console: console, logger: logger)
        try await teardown.leaveStore(force: self.removal.confirmation.force)
        try await teardown.reset(deletingVolumes: deletesVolumes, keepsProgram: true)
    }
}
