package import StateFiles

/// The facts about a named cluster (`martlet cluster`) that its nodes' settings do not have.
package struct NamedClusterRecord: StateValue, Codable {
    /// A file or folder of the machine that the nodes have at another path.
    package struct HostMount: Codable, Hashable, Sendable {
        package var source: String
        package var target: String
        package var isReadOnly: Bool

        package init(source: String, target: String, isReadOnly: Bool) {
            self.source = source
            self.target = target
            self.isReadOnly = isReadOnly
        }
    }

    package static let version = 1

    package var name: String
    /// The ports of the machine that were chosen for the cluster, and that no other cluster of its user gets.
    package var ports: [PublishedPort] = []
    package var mounts: [HostMount] = []

    package init(name: String) { self.name = name }

    /// The record of the cluster in whose namespaces this process is; nil outside of them. It reads the file.
    package static var current: NamedClusterRecord? { try? Self.file(below: "").read() }

    /// Returns the record's file in a cluster's directory. Programs of all versions read those of all clusters.
    package static func file(below root: String) -> NodeStateFile<Self> {
        NodeStateFile(shared: root + ClusterLayout.privateNetworkDirectory + "/cluster.json", .bare)
    }

    /// The name of the cluster's context in a kubeconfig.
    package var context: String { Self.contextPrefix + self.name }
    /// The beginning of the names of all such contexts.
    package static let contextPrefix = "martlet-"
}
