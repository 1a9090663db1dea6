internal import ArgumentParser
internal import Linux
internal import LocalClusters
internal import Migration
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// `martlet move-store`: takes a cluster's objects to an external etcd, or back.
struct MoveStoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move-store",
        abstract: "Move the cluster's objects from the built-in store to an external etcd, or back.",
        discussion: """
            Run it on one control plane. The API is down during the copy, and pods keep running. Other control planes \
            join anew afterwards. After an interruption, run the command again.
            """
    )

    @Flag(help: "Move from the external etcd to the built-in store.") var builtIn = false
    @OptionGroup var store: SectionFlags<NodeSettings, StoreSection>
    @OptionGroup var node: InstalledNodeFlag
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let options = try self.node.nodeOptions()
        guard try LocalCluster.containing(options) == nil else {
            throw BootstrapError(.badOption, "a cluster that was made with --nodes always uses the built-in store")
        }
        let directory = options.dataDirectory
        var given = NodeDocument()
        given[\.$dataDirectory] = directory
        for (flag, text) in self.store.texts {
            try given.add(flag: flag, text: text, directory: CurrentProcess.directory ?? "/")
        }
        let logger = self.logging.logger()
        try await NodeOperation.run(.storeMove, in: directory) { operation in
            // Another move may have ended since the options were first read.
            let source = try self.node.nodeOptions()
            let configuration = try ClusterConfiguration(commandLine: given)
            try await StoreMove(from: source, to: configuration, toBuiltIn: self.builtIn, as: operation, logger: logger)
                .run(self.confirmation.value)
        }
    }
}
