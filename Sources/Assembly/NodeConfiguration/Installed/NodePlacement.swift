internal import Linux
internal import NodeState
internal import Settings
package import StateFiles

/// The facts about a node that depend on who has made its machine. A node uses them, and so need not know whether it
/// has a machine of its own or is one of several that a host runs.
package struct NodePlacement: Sendable {
    /// The data directory that an administrator's commands name for this node.
    package let commandDirectory: String
    /// The data directory that they are taken to name for another node.
    package let othersCommandDirectory: String
    /// The directories above its data directory, which its unprivileged processes must be able to pass.
    package private(set) var enclosingDirectories: [String] = []
    /// The files outside its directories that those processes read.
    package private(set) var outsideFiles: [String] = []
    /// True if the machine's service and published ports are this node's own.
    package private(set) var ownsMachine = true
    /// The file with further names and addresses at which clients reach its API server, if there is one.
    package private(set) var publishedNames: NodeStateFile<[String]>?

    /// True if published ports lead to the node's own address, so that its loopback cannot be reached. Blocks.
    package var isBehindPublishedPorts: Bool { PrivateNetwork.isInUse || !self.ownsMachine }

    /// Looks at the directories around a node's. Blocks.
    package init(_ options: ClusterOptions) {
        guard let host = ClusterLayout.host(of: options.dataDirectory),
            DirectoryMarker.read(in: host)?.settings[\.localNodes.$count] != nil
        else {
            self.commandDirectory = options.dataDirectory
            self.othersCommandDirectory = NodeSettings.defaults.dataDirectory
            return
        }
        let names = ClusterLayout(dataDirectory: host, stateDirectory: options.stateDirectory).hostNames
        self.commandDirectory = host
        self.othersCommandDirectory = host
        self.enclosingDirectories = [host, Files.parent(options.dataDirectory)]
        self.outsideFiles = ["\(host)/\(ClusterLayout.markerName)", names.path]
        self.ownsMachine = false
        self.publishedNames = names
    }
}
