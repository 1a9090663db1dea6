package import APIServer
package import Core
package import KubernetesAPI
internal import Logs
internal import Proxy
internal import Runtime

/// All options of a cluster on one machine. Several clusters can share a machine if their directories and ports differ.
package struct ClusterOptions: Hashable, Sendable {
    /// The path of the administrator's kubeconfig unless `--kubeconfig` names another.
    package static let defaultKubeconfigPath = "/etc/martlet/admin.kubeconfig"
    static let defaultDataDirectory = "/var/lib/martlet"
    static let defaultStateDirectory = "/run/martlet"
    static let defaultRegistryConfigPath = "/etc/martlet/certs.d"

    /// The directory for persistent data, which must survive a reboot.
    package var dataDirectory = Self.defaultDataDirectory
    /// The directory for runtime state, which need not survive a reboot: sockets and sandboxes.
    package var stateDirectory = Self.defaultStateDirectory
    /// The path to which the admin kubeconfig is written.
    package var kubeconfigPath = Self.defaultKubeconfigPath
    /// The registry mirror configuration: a directory laid out like containerd's `certs.d`.
    package var registryConfigPath = Self.defaultRegistryConfigPath
    /// The node's name; by default the machine's.
    package var nodeName: String
    /// The node's address of the cluster's primary IP family.
    package var nodeAddress: String
    /// The node's address of the other family in a dual-stack cluster, if it has one.
    var secondNodeAddress: IPAddress?
    /// The API server's port.
    package var securePort = 6443
    /// The port where the store speaks etcd's protocol.
    package var storePort = 2379
    /// The port at which the store's members reach each other.
    var storePeerPort = 2380
    /// The kubelet's port.
    package var kubeletPort = 10250
    /// The ports of the service proxy's health and metrics endpoints.
    var proxyPorts = ProxyPorts()
    var serviceRouting = ServiceRouting()
    var metrics = MetricsListener()
    /// The cluster's pod CIDR of the primary IP family.
    package var podRange: CIDR
    /// The Service CIDR of the primary IP family.
    package var serviceRange: CIDR
    /// The pod CIDR of the other family, in a dual-stack cluster.
    var secondPodRange: CIDR?
    /// The Service CIDR of the other family, in a dual-stack cluster.
    var secondServiceRange: CIDR?
    /// The cluster's domain.
    package var domain = "cluster.local"
    /// True if the runtime's default seccomp profile applies to containers that specify none.
    package var seccompDefault = true
    /// The maximum number of processes and threads in one pod; -1 for no limit.
    package var podProcessesMax: Int64 = 4096
    /// The number of terminated pods to keep before the oldest are deleted; 0 for no limit. It is lower than
    /// Kubernetes' 12,500, because a single node may hold the containers of all of them.
    package var terminatedPodThreshold = 1000
    /// The scheduler's KubeSchedulerConfiguration file; empty for the defaults.
    package var schedulerConfigPath = ""
    /// The settings of DNS, volumes, ingress and load balancers.
    var addOns = AddOns()
    /// True if the AdminNetworkPolicy CRDs are installed at startup, and nodes enforce those policies.
    var hasAdminNetworkPolicy = false
    /// False if the API server, the store and the controllers are to run as root, and without confinement.
    var dropsRoot = true
    /// True if the store is to restart as a single-member cluster from its local data, after a lost quorum or a damaged
    /// log. Everything after the damage is discarded.
    package var forcesNewCluster = false
    /// The validity period of the components' certificates; they are renewed after two thirds of it.
    package var certificateValidity = Duration.seconds(365 * 86_400)
    /// The feature gates of all components.
    package var features = FeatureGates()
    /// The API server's admission plugins.
    package var admission = AdmissionOptions.cluster
    /// The API server's audit logging settings; nil: no audit log.
    package var audit: APIServer.AuditConfiguration?
    /// The flags from which these options were parsed, by name. The components' own flags are stored only here.
    var givenFlags: [String: String] = [:]
    /// The format of the node's log.
    var logFormat = LogFormat.text
    /// The machine's role in its cluster.
    var role = NodeRole.single
    /// The etcd cluster that takes the place of the built-in store, if any.
    var externalStore: ExternalStore?
    /// The size of the built-in store above which writes are refused; nil for the store's default.
    var storeQuotaBytes: Int?
    /// The Raft timing of the built-in store. A new leader is there within one to two election timeouts.
    var storeTiming = StoreTiming.cluster
    /// The container runtime that takes the place of the built-in one, if any.
    var externalRuntime: ExternalRuntime?
    /// The OCI runtime that the built-in runtime calls; nil to let it choose.
    var ociRuntime: String?
    /// The containerd shim that the built-in runtime uses instead of its own, if any.
    var foreignShimPath: String?
    /// The mode in which images travel between nodes.
    var imageSharing = ImageSharing.strict
    /// The labels and taints of the Node.
    var marks = NodeMarks()
    /// The API server's address for other nodes; nil for a cluster that none can join.
    var endpoint: ControlPlaneEndpoint?
    /// True if `nodeAddress` was given, and not detected.
    var isNodeAddressFixed = false
    /// True if `secondNodeAddress` was given. A detected one is never saved, because an IPv6 prefix may change daily.
    var isSecondNodeAddressFixed = false
    /// True if a cloud controller manager initializes the node.
    var hasCloudProvider = false
    /// The pod network between nodes.
    var networkBackend = PodRouter.Backend.auto
    /// The node's pod CIDRs, once the control plane has assigned them.
    var assignedPodRanges: [CIDR] = []
    /// The address that the control plane with the store's leader holds, for clients outside the cluster.
    var virtualIP: IPAddress?
    /// Further DNS names and IP addresses in the API server's certificate.
    var extraServerNames: [String] = []
    /// The phases of kubeadm that are left out.
    var skippedPhases: Set<InitPhase> = []
    /// The preflight checks whose failures are ignored, in lower case.
    var ignoredChecks: Set<String> = []
    /// True once the store has been set up: an empty store directory is then an error, never a new cluster.
    var hasStore = false
    /// True on a worker whose control plane kubeadm made.
    var isInKubeadmCluster = false
    /// The schedule of backups; nil for none.
    var backupSchedule: BackupSchedule?
    /// The nodes that run in namespaces of this machine; nil if the machine is a node itself.
    var localNodes: LocalCluster.Shape?
    /// True if the API server's socket listens already, handed over by `martlet upgrade`.
    var inheritsListener = false

    /// Creates the default options for a node.
    package init(nodeName: String, nodeAddress: String, podRange: CIDR, serviceRange: CIDR) {
        self.nodeName = nodeName
        self.nodeAddress = nodeAddress
        self.podRange = podRange
        self.serviceRange = serviceRange
    }

    /// True on a node that has joined, and runs no control plane.
    var isWorker: Bool { self.role == .worker }

    /// True on a control plane that uses the built-in store, and no external etcd.
    var runsStore: Bool { !self.isWorker && self.externalStore == nil }

    /// True in a cluster that other machines can join.
    var isMultiNode: Bool { self.role != .single }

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
        if self.stateDirectory == Self.defaultStateDirectory { return "" }
        // FNV-1a: stable across runs, unlike Swift's own hashes.
        let hash = self.stateDirectory.utf8.reduce(UInt32(2_166_136_261)) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return "-" + String(hash, radix: 36)
    }

    /// The name of the nftables table.
    package var tableName: String { "martlet" + self.suffix }

    /// The name of the nftables table for NetworkPolicies.
    var policyTableName: String { self.tableName + "-policy" }

    /// The name of the pods' bridge; interface names have 15 bytes at most.
    package var bridgeName: String { String(("martlet" + self.suffix).prefix(15)) }

    /// The name of the VXLAN or WireGuard device.
    var tunnelName: String { "mtunnel" + self.suffix }

    /// The control group above all pods.
    package var cgroupName: String { "martlet" + self.suffix }

    /// The control group of the cluster's own processes.
    package var systemCgroupName: String { self.cgroupName + "-system" }

    /// The address of this machine's own API server.
    var ownEndpoint: ControlPlaneEndpoint { ControlPlaneEndpoint(host: self.nodeAddress, port: self.securePort) }

    /// The URL of this machine's store for the other control planes' commands.
    var storeClientURL: String { "https://\(self.nodeAddress.asURLHost):\(self.storePort)" }

    /// The URL of this machine's store for the other members.
    var storePeerURL: String { "https://\(self.nodeAddress.asURLHost):\(self.storePeerPort)" }

    /// True if the pod network is left to a CNI provider.
    var hasExternalNetwork: Bool { self.networkBackend == .external && self.localNodes == nil }

    /// The cluster's address ranges, each with its flag.
    var ranges: [(flag: String, range: CIDR)] {
        self.podRanges.map { ("--pod-network-cidr", $0) } + self.serviceRanges.map { ("--service-cidr", $0) }
    }

    /// Throws unless other machines can reach the node's address.
    func checkIsOnNetwork() throws(BootstrapError) {
        guard self.nodeAddress != self.podGateway else {
            throw BootstrapError(
                .badOption,
                "this machine has no \(self.podRange.family.rawValue) address that other nodes could reach: connect it "
                    + "to a network, or use `martlet up` for a cluster of one node"
            )
        }
        for (flag, range) in self.ranges {
            guard let address = self.nodeAddresses.first(where: range.contains) else { continue }
            throw BootstrapError(
                .badOption,
                "the node's IP \(address) lies in the cluster's \(flag) \(range): choose another address with "
                    + "--node-ip or, for a new cluster, another range"
            )
        }
    }
}
