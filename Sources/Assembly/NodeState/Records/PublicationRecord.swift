package import Logging
internal import Logs
package import Reporting
internal import StateFiles
internal import Supervision

/// The ports of the host that lead to local nodes or into a `PrivateNetwork`, as recorded for the commands.
package struct PublicationRecord: StateValue, Codable, Equatable {
    /// One port.
    package struct Entry: Codable, Equatable, Sendable {
        package var mapping: PublishedPort
        /// The reason why the host does not listen there; nil if it does.
        package var failure: String?

        package init(mapping: PublishedPort, failure: String? = nil) {
            self.mapping = mapping
            self.failure = failure
        }
    }

    package static let version = 1

    /// The `LocalCluster.shapeSettings` that the reconciler follows.
    package var flags: [String: String]
    package var entries: [Entry]

    package init(flags: [String: String], entries: [Entry]) {
        self.flags = flags
        self.entries = entries
    }

    /// Returns the record of the reconciler or the node that runs; nil if there is none.
    package static func read(_ layout: ClusterLayout) -> PublicationRecord? {
        guard ProcessLock.holder(path: layout.pidFile) != nil else { return nil }
        return try? layout.publishedPorts.read()
    }

    /// Reports the outcome of one pass.
    package static func log(_ entries: [Entry], to logger: Logger) {
        for entry in entries {
            if let failure = entry.failure {
                logger.failed(to: "publish a port", "\(entry.mapping)", cause: failure)
            } else {
                logger.succeeded(to: "publish a port", "\(entry.mapping)")
            }
        }
    }

    /// The ports at which the host listens.
    package var open: [PublishedPort] { self.entries.filter { $0.failure == nil }.map(\.mapping) }

    package var findings: [Finding] {
        self.entries.filter { $0.failure != nil }.map { entry in
            Finding(
                .portUnpublished,
                "the nodes' port \(entry.mapping.nodePort) is not published at \(entry.mapping.place)",
                cause: entry.failure,
                remedy:
                    "free that port, or add another with \(command: .up(.publish(nodePort: entry.mapping.nodePort)))"
            )
        }
    }
}
