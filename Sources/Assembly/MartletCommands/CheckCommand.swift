internal import ArgumentParser
internal import Diagnostics
internal import LocalClusters
internal import NodeConfiguration
internal import Supervision

/// `martlet check`: the machine before a start, and the cluster after it.
struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Examine the machine before a start, or try the network and a volume of the running cluster.",
        discussion: """
            Before a start it takes the flags of `martlet up`. On a running cluster it makes pods that need no \
            image, tries pod to pod on and across nodes, a Service, DNS, egress, the MTU and a volume from inside one, \
            and deletes them again. The exit status is 0 if all is well, and 2 if something has failed.
            """
    )

    @Option(name: .shortAndLong, help: "The output format.") var output = DiagnosticOutput.text
    @Option(help: "Also check this machine for a storage driver that does not run on it yet. Repeatable.")
    var storage: [StorageEngine] = []
    @OptionGroup(visibility: .hidden) var node: NodeFlags
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let check = ClusterCheck(try self.target(), logger: self.logging.logger())
        try await check.run(output: self.output, storage: self.storage)
    }

    /// Returns the nodes that run in the flags' directories, or else those that the flags would start.
    private func target() throws -> any CommandTarget {
        var configuration = try self.node.configuration()
        let installed = try? InstalledNode.options(in: configuration.dataDirectory).target
        if let installed, installed.isRunning { return installed }
        try configuration.assume(configuration.savedRole)
        try configuration.avoidHostNetworks()
        return try configuration.options().target
    }
}

extension StorageEngine: ExpressibleByArgument {}
