internal import Linux

/// The paths of a cluster's files.
package struct ClusterLayout: Hashable, Sendable {
    /// The default of `--data-dir`.
    package static let defaultDataDirectory = "/var/lib/martlet"
    /// The default of `--state-dir`.
    package static let defaultStateDirectory = "/run/martlet"
    /// The name of the `DirectoryMarker` in both directories.
    package static let markerName = ".martlet"
    /// The name of the `SavedSettings` in the data directory.
    package static let settingsName = "node-settings"
    /// Their name in data format 1.
    package static let formerSettingsName = "node-flags"
    /// The directory that a cluster in namespaces shares with slirp4netns. It exists only inside of them.
    package static let privateNetworkDirectory = "/var/lib/martlet-network"
    /// The usual directory of the programs that a released `martlet` carries.
    package static let bundleDirectory = "/var/lib/martlet-bundle"
    /// The directory of the log of a node that has the default state directory.
    package static let logDirectory = "/var/log/martlet"
    /// The name of the built-in network's CNI configuration file.
    package static let networkListName = "10-martlet.conflist"
    /// The place of the local nodes' directories, below each of their host's.
    private static let localNodesPath = "/nodes"
    private static let machineRecordSuffix = ".pid"

    package let dataDirectory: String
    package let stateDirectory: String

    /// The default layout of a machine whose root directory is at this path.
    package init(below root: String) {
        self.init(dataDirectory: root + Self.defaultDataDirectory, stateDirectory: root + Self.defaultStateDirectory)
    }

    package init(dataDirectory: String, stateDirectory: String) {
        self.dataDirectory = dataDirectory
        self.stateDirectory = stateDirectory
    }

    /// Returns the data directory of the host that a local node with this data directory would have.
    package static func host(of directory: String) -> String? {
        let nodes = Files.parent(directory)
        return nodes.hasSuffix(Self.localNodesPath) ? Files.parent(nodes) : nil
    }

    /// Returns the layout of a local node of this host.
    package func localNode(named name: String) -> ClusterLayout {
        let path = "\(Self.localNodesPath)/\(name)"
        return ClusterLayout(dataDirectory: self.dataDirectory + path, stateDirectory: self.stateDirectory + path)
    }

    /// Returns the layouts of the local nodes that have a directory in this one. Blocks.
    package func localNodes() throws -> [ClusterLayout] {
        try Files.names(inOptional: self.dataDirectory + Self.localNodesPath).map(self.localNode(named:))
    }

    /// Returns this layout, followed by those of its `localNodes`. Blocks.
    package func withLocalNodes() throws -> [ClusterLayout] { try [self] + self.localNodes() }

    /// The record of a local node's machine. It lies beside the state directory, which a power cut takes away.
    package var machineRecord: String { self.stateDirectory + Self.machineRecordSuffix }

    /// The names of the local nodes that have a `machineRecord`. Blocks.
    package var machineNames: [String] {
        let files = (try? Files.names(in: self.stateDirectory + Self.localNodesPath)) ?? []
        let suffix = Self.machineRecordSuffix
        return files.filter { $0.hasSuffix(suffix) }.map { String($0.dropLast(suffix.count)) }
    }

    /// The runtime's records, with what containers have written.
    package var runtimeRecords: [String] { ["containers", "sandboxes"].map { "\(self.dataDirectory)/\($0)" } }
    /// The OCI bundles of the containers that were created since the machine's boot, by their IDs.
    package var containerBundles: String { "\(self.stateDirectory)/containers" }
    /// Keys and certificates.
    package var pki: String { Self.pki(in: self.dataDirectory) }
    /// The store's EncryptionConfiguration, including the keys; readable by its owner only.
    package var encryption: String { "\(self.pki)/encryption.yaml" }
    /// The store's log and state.
    package var store: String { "\(self.dataDirectory)/store" }
    /// Returns the empty file in a store's directory whose time is that at which the store was made from a backup.
    package static func restoreMark(in store: String) -> String { "\(store)/restored" }
    /// The snapshot from which a restore or a move of the store makes a new one.
    package var unpackedSnapshot: String { "\(self.store).db" }
    /// The image store, and the archives that are imported into it at the start.
    package var images: String { "\(self.dataDirectory)/images" }
    /// The kubelet's root directory, which holds the pods' volumes. They are mounted below `kubeletDirectory`.
    package var kubelet: String { "\(self.dataDirectory)/kubelet" }
    /// The persistent volumes and snapshots of the local driver.
    package var volumes: String { Self.volumes(in: self.dataDirectory) }
    /// Manifests of static pods, and those that a control plane applies.
    package var manifests: String { "\(self.dataDirectory)/manifests" }
    /// The `ManifestRecord`.
    package var manifestRecord: String { "\(self.manifests).json" }
    /// The network configuration that CNI plugins read.
    package var networkConfiguration: String { "\(self.dataDirectory)/cni" }
    /// The CNI configuration file of the pod network.
    package var networkList: String { "\(self.networkConfiguration)/\(Self.networkListName)" }
    /// A worker's kubeconfig, which names its client certificate.
    package var kubeletKubeconfig: String { "\(self.pki)/kubelet.conf" }
    /// The node's private key for an encrypted pod network.
    package var wireGuardKey: String { "\(self.pki)/wireguard.key" }
    /// The program and the backup that an upgrade can go back to.
    package var beforeUpgrade: String { "\(self.dataDirectory)/before-upgrade" }
    /// True if the machine holds a member of the store.
    package var hasStore: Bool { Files.exists("\(self.store)/identity") }
    /// The CNI plugins' own state: the IP address allocations.
    package var networkState: String { "\(self.stateDirectory)/cni" }
    /// The socket at which the kubelet is told of a shutdown.
    package var shutdownSocket: String { "\(self.stateDirectory)/shutdown/s" }
    /// The runtime's socket.
    package var runtimeSocket: String { "\(self.stateDirectory)/runtime.sock" }
    /// The PID file, which the cluster's process holds locked.
    package var pidFile: String { "\(self.stateDirectory)/martlet.pid" }
    /// True for the machine's usual node. Further clusters and local nodes have their logs in their state directories.
    package var isUsualNode: Bool { self.stateDirectory == Self.defaultStateDirectory }
    /// The log of a node that systemd does not run.
    package var logFile: String { "\(self.isUsualNode ? Self.logDirectory : self.stateDirectory)/martlet.log" }
    /// The `LogLevelFile` of the running node.
    package var logLevel: String { "\(self.stateDirectory)/log-level" }
    /// The logs of pods, or a link to them.
    package var podLogs: String { "\(self.dataDirectory)/logs" }
    /// The crash reports.
    package var crashes: String { "\(self.dataDirectory)/crashes" }
    /// The API server's audit log.
    package var auditLog: String { "\(self.dataDirectory)/audit/audit.log" }

    /// The name of the EncryptionConfiguration in `pki`.
    package static let encryptionName = "encryption.yaml"

    /// Returns the `pki` of a data directory.
    package static func pki(in directory: String) -> String { "\(directory)/pki" }

    /// Returns the `volumes` of a data directory.
    package static func volumes(in directory: String) -> String { "\(directory)/volumes" }

}
