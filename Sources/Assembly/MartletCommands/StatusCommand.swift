internal import ArgumentParser
internal import Diagnostics
internal import LocalClusters
internal import NodeConfiguration

extension DiagnosticOutput: ExpressibleByArgument {}

/// `martlet status`: the node and its cluster on one screen.
struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the health of this node and its cluster, and what needs attention.",
        discussion: """
            It changes nothing, and also works while the API is down or Martlet is stopped: it then lists the pods \
            that the runtime knows. The exit status is 0 if all is well, 2 if something needs attention, and 1 if \
            it cannot look, as without a cluster or without root.
            """
    )

    @Option(name: .shortAndLong, help: "The output format.") var output = DiagnosticOutput.text
    @OptionGroup var cluster: ClusterLocation
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let directory = self.cluster.dataDir
        // The status says so if the directory's disk is away.
        let isAway = DataDiskRecord(dataDirectory: directory).finding != nil
        let options = try isAway ? ClusterOptions(dataDirectory: directory) : InstalledNode.options(in: directory)
        try await options.target.printStatus(as: self.output, logger: self.logging.logger())
    }
}
