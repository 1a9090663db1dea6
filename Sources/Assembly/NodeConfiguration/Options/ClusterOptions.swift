package import Core
internal import Proxy
package import Reporting
package import Settings
package import Supervision
internal import Synchronization

/// A node as one value: its settings, what the machine has decided where those leave a choice, and its recorded state.
/// The settings read as if they were its own properties, as in `options.ingress.httpPort`.
///
/// Several clusters can share a machine if their directories and ports differ.
@dynamicMemberLookup
package struct ClusterOptions: Sendable {
    /// Options are copied often, and the settings have some two hundred members.
    private final class SharedSettings: Sendable {
        let value: NodeSettings
        private let found = Mutex<[any SettingsSection]?>(nil)

        init(_ value: NodeSettings) { self.value = value }

        /// The search is slow, so it is made once, and only for settings that are asked.
        var sections: [any SettingsSection] {
            self.found.withLock { found in
                let sections = found ?? self.value.sections
                found = sections
                return sections
            }
        }
    }

    private var shared = SharedSettings(.defaults)
    /// The node's name; by default the machine's.
    package var nodeName: String
    /// The node's address of the cluster's primary IP family.
    package var nodeAddress: String
    /// The node's address of the other family in a dual-stack cluster, if it has one.
    package var secondNodeAddress: IPAddress?
    /// True if `nodeAddress` was given, and not detected.
    package var isNodeAddressFixed = false
    /// True if `secondNodeAddress` was given. A detected one is never saved, because an IPv6 prefix may change daily.
    package var isSecondNodeAddressFixed = false
    /// The API server's address for other nodes; nil for a cluster that none can join.
    package var endpoint: ControlPlaneEndpoint?
    /// The cluster's pod CIDR of the primary IP family.
    package var podRange: CIDR
    /// The Service CIDR of the primary IP family.
    package var serviceRange: CIDR
    /// The pod CIDR of the other family, in a dual-stack cluster.
    package var secondPodRange: CIDR?
    /// The Service CIDR of the other family, in a dual-stack cluster.
    package var secondServiceRange: CIDR?
    /// The node's pod CIDRs, once the control plane has assigned them.
    package var assignedPodRanges: [CIDR] = []
    /// The machine's role in its cluster.
    package var role = NodeRole.single
    /// See `NodeRecord`.
    package var hasStore = false
    /// See `NodeRecord`.
    package var isInKubeadmCluster = false
    /// True if the store is to restart as a single-member cluster from its local data, after a lost quorum or a damaged
    /// log. Everything after the damage is discarded.
    package var forcesNewCluster = false
    /// True if the API server's socket listens already, handed over by `martlet upgrade`.
    package var inheritsListener = false

    /// Creates the default options for a node.
    package init(nodeName: String, nodeAddress: String, podRange: CIDR, serviceRange: CIDR) {
        self.nodeName = nodeName
        self.nodeAddress = nodeAddress
        self.podRange = podRange
        self.serviceRange = serviceRange
    }

    /// The node's settings.
    package var settings: NodeSettings {
        get { self.shared.value }
        set { self.shared = SharedSettings(newValue) }
    }

    /// All sections of the settings, in their order.
    package var sections: [any SettingsSection] { self.shared.sections }

    /// One of the settings, or a section of them.
    package subscript<Value>(dynamicMember path: WritableKeyPath<NodeSettings, Value>) -> Value {
        get { self.shared.value[keyPath: path] }
        set { self.settings[keyPath: path] = newValue }
    }

    /// True if a cloud controller manager initializes the node.
    package var hasCloudProvider: Bool { self.node.cloudProvider != nil }

    /// The validity period of the components' certificates; they are renewed after two thirds of it.
    package var certificateValidity: Duration { .seconds(self.certificateValiditySeconds) }

    /// The preflight checks whose failures are ignored, in lower case.
    package var ignoredChecks: Set<String> {
        self.skips(.preflight) ? ["all"] : self.ignorePreflightErrors
    }

    /// True if a phase of kubeadm is left out.
    package func skips(_ phase: InitPhase) -> Bool { self.skipPhases.contains(phase) }

    /// True on a node that has joined, and runs no control plane.
    package var isWorker: Bool { self.role == .worker }

    /// The processes that run the node.
    package var processes: [ProcessRole] { self.isWorker ? [.node] : ProcessRole.allCases }

    /// True on a control plane that uses the built-in store, and no external etcd.
    package var runsStore: Bool { !self.isWorker && self.externalStore == nil }

    /// True in a cluster that other machines can join.
    package var isMultiNode: Bool { self.role != .single }

    /// The node's pod CIDR of the primary IP family.
    package var nodePodRange: CIDR { self.nodePodRanges[0] }

    /// The pods' gateway: the first address of the node's pod CIDR, which belongs to the node itself.
    package var podGateway: String {
        self.nodePodRange.address(at: 1)?.description ?? ""
    }

    /// The address of the service `kubernetes`: the first of the range.
    package var apiServiceAddress: String {
        self.serviceRange.address(at: 1)?.description ?? ""
    }

    /// The address of the cluster's DNS service: the tenth of the range.
    package var dnsServiceAddress: String {
        self.serviceRange.address(at: 10)?.description ?? ""
    }

    /// The name suffix that tells this cluster's kernel objects from other clusters'; empty for the default
    /// directories.
    package var suffix: String {
        if self.stateDirectory == NodeSettings.defaults.stateDirectory { return "" }
        return "-" + String(FNV1a.hash32(self.stateDirectory.utf8), radix: 36)
    }

    /// The name of the nftables table.
    package var tableName: String { "martlet" + self.suffix }

    /// The name of the nftables table for NetworkPolicies.
    package var policyTableName: String { self.tableName + "-policy" }

    /// The name of the pods' bridge; interface names have 15 bytes at most.
    package var bridgeName: String { String(("martlet" + self.suffix).prefix(15)) }

    /// The name of the VXLAN or WireGuard device.
    package var tunnelName: String { "mtunnel" + self.suffix }

    /// The control group above all pods.
    package var cgroupName: String { "martlet" + self.suffix }

    /// The control group of the cluster's own processes.
    package var systemCgroupName: String { self.cgroupName + "-system" }

    /// The node's external address of its primary IP family.
    package var externalAddress: IPAddress? { self.node.externalIPs.first { $0.family == self.podRange.family } }

    /// The address at which workers and pods find this machine's API server.
    package var advertisedAddress: String { self.externalAddress?.description ?? self.nodeAddress }

    /// The address of this machine's own API server.
    package var ownEndpoint: ControlPlaneEndpoint {
        ControlPlaneEndpoint(host: self.nodeAddress, port: self.apiServer.port)
    }

    /// The URL of this machine's store for the other control planes' commands.
    package var storeClientURL: String { "https://\(self.nodeAddress.asURLHost):\(self.store.port)" }

    /// The URL of this machine's store for the other members.
    package var storePeerURL: String { "https://\(self.nodeAddress.asURLHost):\(self.store.peerPort)" }

    /// True if the pod network is left to a CNI provider.
    package var hasExternalNetwork: Bool { self.networking.backend == .external && self.localShape == nil }

    /// The cluster's address ranges, each with its setting.
    var ranges: [(setting: Setting<[CIDR]?>, range: CIDR)] {
        self.podRanges.map { (self.networking.$podCIDRs, $0) }
            + self.serviceRanges.map { (self.networking.$serviceCIDRs, $0) }
    }

    /// Throws unless other machines can reach the node's address.
    package func checkIsOnNetwork() throws(BootstrapError) {
        guard self.nodeAddress != self.podGateway else {
            throw BootstrapError(
                .badOption,
                "this machine has no \(self.podRange.family.rawValue) address that other nodes could reach: connect it "
                    + "to a network, or use \(command: .up()) for a cluster of one node"
            )
        }
        for (setting, range) in self.ranges {
            guard let address = self.nodeAddresses.first(where: range.contains) else { continue }
            throw BootstrapError(
                .badOption,
                "the node's IP \(address) lies in the cluster's \(setting.flag) \(range): choose another address with "
                    + "--node-ip or, for a new cluster, another range" + setting.note
            )
        }
    }
}
