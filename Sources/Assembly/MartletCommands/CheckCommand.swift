internal import ArgumentParser
internal import Cluster

/// `martlet check`: the machine before a start, and the cluster after it.
struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Examine the machine before a start, or try the network and a volume of the running cluster.",
        discussion: """
            Before a start it takes the settings of `martlet up`. On a running cluster it makes pods that need no \
            image, tries pod to pod on and across nodes, a Service, DNS, egress, the MTU and a volume from inside one, \
            and deletes them again. The exit status is 0 if all is well, and 2 if something has failed.
            """
    )

    @Option(name: .shortAndLong, help: "The output format.") var output = DiagnosticOutput.text
    @Argument(parsing: .allUnrecognized, help: "Settings as for `martlet up`, such as --data-dir.")
    var settings: [String] = []
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        if let word = try CommandLineSettings(self.settings).others.first(where: { $0 != "--network-encryption" }) {
            if ["-h", "--help"].contains(word) { throw CleanExit.helpRequest(self) }
            throw ValidationError("\(word) is not a setting of `martlet up`, or lacks its value")
        }
        try HostRequirements.check()
        let configuration = try ClusterConfiguration(arguments: self.settings)
        try await ClusterCheck(configuration, logger: self.logging.logger()).run(output: self.output)
    }
}
