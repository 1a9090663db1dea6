internal import Blocking
internal import Core
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import StateFiles
internal import Supervision

/// A node in a `PrivateNetwork` publishes its ports itself. Those of local nodes are published by their host.
extension LocalNodesSection: NodeComponent {
    package var logNames: [String] { ["published-ports"] }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard let network = PrivateNetwork(node.options) else { return [] }
        return [("published-ports", { try await Self.keepPorts(of: node, in: network) })]
    }

    package func findings(_ options: ClusterOptions) -> [Finding] {
        PublicationRecord.read(ClusterLayout(options))?.findings ?? []
    }

    private static func keepPorts(of node: NodeContext, in network: PrivateNetwork) async throws {
        let logger = node.logger.of("published-ports")
        let served = node.options.watchPublishedPorts()
        var recorded: [PublicationRecord.Entry] = []
        // A start waits for the ports that the node has served before, and a test for those of its first objects.
        let endOfHurry = node.clock.steady() + .seconds(10)
        while true {
            let entries = try await BlockingWork.run { try network.publish(served: served()) }
            PublicationRecord.log(entries, to: logger)
            if entries != recorded {
                let record = PublicationRecord(flags: [:], entries: entries)
                try node.layout.publishedPorts.write(record)
                recorded = entries
            }
            if node.clock.steady() < endOfHurry {
                try await node.clock.sleep(for: .milliseconds(100))
            } else {
                try await node.clock.tick(every: NodeContext.followInterval)
            }
        }
    }
}
