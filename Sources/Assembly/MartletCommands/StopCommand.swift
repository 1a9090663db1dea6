internal import ArgumentParser
internal import Lifecycle
internal import LocalClusters
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// `martlet stop`: ends a cluster's process and keeps its data.
struct StopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Stop the control plane and the kubelet; pods keep running unless --all is given.",
        discussion: """
            With --all each container gets its stop signal and its pod's grace period, kube-system last; preStop \
            hooks do not run. The next `martlet up` finds the node as after a reboot. The pods of a cluster \
            of `--nodes` are always stopped, with their nodes.
            """
    )

    @OptionGroup var cluster: ClusterLocation
    @OptionGroup var logging: LoggingFlags

    @Flag(help: "Stop the pods too, and remove their mounts, links and rules.")
    var all = false
    @Flag(help: "Like --all, but as at a shutdown: pods leave their Services, and run their preStop hooks.")
    var shutdown = false

    func run() async throws {
        let own = try InstalledNode.locate(in: self.cluster.dataDir) ?? self.cluster.options()
        // The file may already name the directory to which the data are about to be moved.
        let isFromFile = own.dataDirectory == SettingsFile.dataDirectory
        let options = (isFromFile ? InstalledNode.options(withState: own.stateDirectory) : nil) ?? own
        try HostRequirements.check()
        let plan = try ResetPlan(options)
        let console = Console()
        if plan.isEmpty, isFromFile { try SettingsFile.checkDefault() }
        guard !plan.isEmpty else { return console.line("There is no cluster in \(options.dataDirectory).") }
        let logger = self.logging.logger()
        // The machine goes down whatever owns the node, and the pods would then lose their grace periods.
        guard !self.shutdown else {
            return try await options.teardown(plan, console: console, logger: logger).shutDown()
        }
        try await NodeOperation.run(.stop, in: options.dataDirectory) { operation in
            let teardown = options.teardown(plan, as: operation, console: console, logger: logger)
            try await teardown.stop(includingPods: self.all)
        }
    }
}
