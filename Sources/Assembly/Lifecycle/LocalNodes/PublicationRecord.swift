internal import Runtime

/// The ports that the `LocalClusterKeeper` has published, or has failed to, as it records them for the commands.
package struct PublicationRecord: Codable, Equatable, Sendable {
    /// One port.
    package struct Entry: Codable, Equatable, Sendable {
        package var mapping: PublishedPort
        /// The reason why the host does not listen there; nil if it does.
        package var failure: String?
    }

    /// The `LocalCluster.shapeSettings` that the keeper follows.
    package var flags: [String: String]
    package var entries: [Entry]

    /// Returns the record of the keeper that runs; nil if there is none.
    package static func read(_ layout: ClusterLayout) -> PublicationRecord? {
        guard ProcessLock.holder(path: layout.pidFile) != nil else { return nil }
        return try? JSONFile.read(PublicationRecord.self, at: layout.publishedPorts)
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
                    "free that port, or add another to `martlet up --publish`, as HOST_PORT:\(entry.mapping.nodePort)"
            )
        }
    }
}
