internal import Core
internal import Logging
internal import Logs
internal import Runtime
internal import Settings

/// A node without root publishes its ports itself. Those of local nodes are published by their host.
extension LocalNodesSection: NodeComponent {
    package var logNames: [String] { ["published-ports"] }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard let network = RootlessNetwork(node.options) else { return [] }
        return [("published-ports", { try await Self.keepPorts(of: node, in: network) })]
    }

    package func findings(_ options: ClusterOptions) -> [Finding] {
        PublicationRecord.read(ClusterLayout(options))?.findings ?? []
    }

    func validateWithoutRoot(_ problems: inout SettingProblems, in options: ClusterOptions) {
        let others: [any AnySetting] = [self.$count, self.$controlPlanes, self.$cidrs]
        for setting in others where setting.isChanged { problems.add(setting, "needs root: try sudo") }
        for port in self.publish where port.nodePort == options.apiServer.port {
            problems.add(self.$publish, "leads to the API: set \(options.apiServer.$port) instead", item: "\(port)")
        }
    }

    private static func keepPorts(of node: NodeContext, in network: RootlessNetwork) async throws {
        let logger = node.logger.of("published-ports")
        let served = node.options.watchPublishedPorts()
        var recorded: [PublicationRecord.Entry] = []
        while true {
            let entries = try await BlockingWork.run { try network.publish(served: served()) }
            for entry in entries {
                if let failure = entry.failure {
                    logger.failed(to: "publish a port", "\(entry.mapping)", cause: failure)
                } else {
                    logger.succeeded(to: "publish a port", "\(entry.mapping)")
                }
            }
            if entries != recorded {
                let record = PublicationRecord(flags: [:], entries: entries)
                try JSONFile.write(record, to: node.layout.publishedPorts, durable: false)
                recorded = entries
            }
            try await node.clock.tick(every: NodeContext.followInterval)
        }
    }
}
