package import Blocking
package import KubernetesAPI
package import Transport

extension Kubelet {
    /// The kubelet's configuration.
    package struct Configuration: Sendable {
        /// Answers a request from the node that has the given name.
        package typealias NodeHandler = @Sendable (HTTPServerRequest, String, HTTPResponseWriter) async throws -> Void

        /// Answers a request with the given rest of its path.
        package typealias PathHandler = @Sendable (HTTPServerRequest, String, HTTPResponseWriter) async throws -> Void

        /// The node's name.
        package var nodeName: String
        /// Says whether this node is the cluster's only control plane, whose heartbeats no other machine waits for.
        package var isOnlyControlPlane: @Sendable () -> Bool = { false }
        /// The node's addresses, the primary one first.
        package var nodeIPs: [String]
        /// The runtime's socket.
        package var runtimeSocketPath: String
        /// The root directory for pod volumes and files.
        package var rootDirectory = "/var/lib/martlet/kubelet"
        /// The directory for container logs.
        package var podLogsDirectory = "/var/log/pods"
        /// The path of the static pod manifests; nil for none.
        package var podManifestPath: String?
        /// True if the files in that directory that are not static pods are somebody else's, and therefore no error.
        package var sharesPodManifestPath = false
        /// The DNS servers of pods with the `ClusterFirst` DNS policy.
        package var clusterDNS: [String] = ["10.96.0.10"]
        /// The cluster's domain.
        package var clusterDomain = "cluster.local"
        /// The host's resolver configuration, which pods of the policy `Default` share.
        package var resolvConfPath = "/etc/resolv.conf"
        /// True if the kubelet registers the Node object when there is none.
        package var registersNode = true
        /// True if a Node that is deleted while the kubelet runs is registered again.
        package var restoresDeletedNode = true
        /// Labels to register the node with, beside its own.
        package var nodeLabels: [String: String] = [:]
        /// Taints to register the node with.
        package var nodeTaints: [CoreV1.Taint] = []
        /// The addresses at which machines of other networks reach the node, such as that of a 1:1 NAT.
        package var externalIPs: [String] = []
        /// The cloud provider's ID for the machine; empty for none.
        package var providerID = ""
        /// True with `--cloud-provider external`: a cloud controller manager initializes the node and keeps its
        /// addresses.
        package var hasCloudProvider = false
        /// True if `nodeIPs` were detected rather than configured, so that a cloud provider need not keep them.
        package var areNodeIPsDetected = false
        /// The port of the unauthenticated health endpoint; nil for none.
        package var healthzPort: Int?
        /// The address of the health endpoint.
        package var healthzAddress = "127.0.0.1"
        /// The port of the kubelet's server; 0 picks a free port, and nil disables the server.
        package var port: Int? = 10250
        /// The address of the kubelet's server.
        package var address = "0.0.0.0"
        /// The serving certificate; if nil, the one in `certificateDirectory` is used.
        package var serverCertificate: RenewableCertificate?
        /// The directory for certificates that the kubelet obtained or generated; if nil, it generates none.
        package var certificateDirectory: String?
        /// True if the serving certificate is requested from the API server and rotated before it expires.
        package var requestsServerCertificate = false
        /// The CA that verifies client certificates, as PEM; if nil, no client certificate is accepted.
        package var clientCAPEM: String?
        /// The file from which `clientCAPEM` was read, if its changes are to be followed.
        package var clientCAPath: String?
        /// Authentication and authorization for the kubelet's server.
        package var access = AccessOptions()
        /// The handler of other nodes' requests below `/images`; nil if the node shares no images.
        package var imageServer: NodeHandler?
        /// The handlers of administrators' requests, by the segment that follows `/maintenance`.
        package var maintenance: [String: PathHandler] = [:]
        /// The handler of the control plane's `CopyRequest`s; nil if the node has no local volumes.
        package var volumeCopies: PathHandler?
        /// Frees disk space that others hold only while nobody needs it. It is called before pods suffer any pressure.
        /// Before it gives up any data, it calls its argument, which removes dead containers and unused images.
        package var reclaimDisk: (@Sendable (_ removeGarbage: @Sendable () async -> Void) async -> Void)?
        /// The access log of the node's ingress proxy, for `/ingressLogs`.
        package var ingressLogPath: String?
        /// Returns the metrics of the node's ingress proxy, for `/metrics/ingress`, and the process that counts them.
        package var ingressMetrics: (@Sendable (_ origin: String?) async throws -> (MetricsWriter, String))?
        /// The Unix socket at which a shutdown can be announced on a machine without logind; nil for none.
        package var shutdownSocket: String?
        /// The IDs of the node's unprivileged processes, which no container with `runAsNonRoot` may have.
        package var reservedUserIDs: Set<Int64> = []
        /// Gets the pods that are stuck, at the start and after each change. It may block.
        package var stuckPodsObserver: (@Sendable ([BlockingWork.Stall]) throws -> Void)?
        /// The maximum number of pods, which the node reports to the scheduler.
        package var maxPods = 110
        /// The size above which a container's log is rotated.
        package var logMaxBytes: Int64 = 10 << 20
        /// The number of log files kept per container.
        package var logMaxFiles = 5
        /// The parent of `kubepods`, the cgroup of all pods.
        package var cgroupRoot = "/"
        /// True if that cgroup is there only for the pods, so that the kubelet sets its protected memory too.
        package var ownsCgroupRoot = false
        /// True if pods get cgroups by QoS class; otherwise the runtime places their containers where it likes, or all
        /// in `cgroupRoot`.
        package var groupsPods = true
        /// The cgroup driver, unless the runtime reports its own.
        package var cgroupDriver = CgroupDriver.cgroupfs
        /// False in a cluster that no node can join, where a shutdown gains nothing by having pods replaced.
        package var hasOtherNodes = true
        /// True if the CPU limits of containers and pods are enforced.
        package var enforcesCPULimits = true
        /// The longest delay before a container is restarted (`crashLoopBackOff.maxContainerRestartPeriod`).
        package var crashBackOffMax = Duration.seconds(300)
        /// True if the OOM killer ends a single process of a container on cgroup v2 too, as it always does on v1.
        package var killsSingleProcessForMemory = false
        /// The maximum number of processes and threads per pod; -1 for no per-pod limit.
        package var podProcessesMax: Int64 = -1

        /// Resources reserved for the system: `cpu`, `memory`, `ephemeral-storage`, `pid`.
        package var systemReserved: [String: Quantity] = [:]
        /// Resources reserved for the node's Kubernetes daemons.
        package var kubeReserved: [String: Quantity] = [:]
        /// Node allocatable enforcement: the groups that are limited to their share of the node.
        package var nodeEnforcement: Set<NodeEnforcement> = [.pods]
        /// The cgroup of the system daemons; required to enforce `systemReserved`.
        package var systemReservedCgroup = ""
        /// The cgroup of the Kubernetes daemons; required to enforce `kubeReserved`.
        package var kubeReservedCgroup = ""
        /// The reserved CPU set; nil picks as many CPUs as are reserved.
        package var reservedCPUs: CPUSet?
        /// True for the static CPU manager policy: Guaranteed containers that request whole CPUs get them exclusively.
        package var givesOutCPUs = false
        /// Interval at which the CPU manager reconciles containers' cpusets.
        package var cpuManagerReconcilePeriod = Duration.seconds(10)
        /// The Topology Manager policy: the NUMA alignment required of a container's resources.
        package var topologyPolicy = TopologyPolicy.none
        /// The Topology Manager scope: resources are aligned per container or per pod.
        package var topologyScope = TopologyPolicy.Scope.container
        /// True if the runtime's default seccomp profile applies to containers that specify none.
        package var filtersAllCalls = false
        /// Kernel parameters that pods may set beside the safe ones, as in `kernel.msg*` and `net.core.somaxconn`.
        package var allowedUnsafeSysctls: [String] = []
        /// The thresholds for node-pressure eviction.
        package var evictionThresholds = EvictionThreshold.defaults
        /// The time for which a node pressure condition stays set after the pressure has ended.
        package var evictionPressureTransitionPeriod = Duration.seconds(300)
        /// The maximum grace period of a pod that is evicted for a soft threshold.
        package var evictionMaxPodGraceSeconds: Int64 = 0
        /// The grace periods for graceful node shutdown, by pod priority, lowest first; empty disables it.
        package var shutdownPeriods: [ShutdownPeriod] = []
        /// The disk usage, in percent, at which image garbage collection starts.
        package var imageHighThresholdPercent = 85
        /// The disk usage, in percent, that image garbage collection frees space down to.
        package var imageLowThresholdPercent = 80
        /// The disk size beyond which those two thresholds leave no more space free; nil if there is none.
        package var imageCapacityMax: Int64? = EvictionThreshold.defaultCapacityMax
        /// The minimum age of an unused image before it is garbage collected.
        package var imageAgeMin = Duration.seconds(120)
        /// The time without use after which an image is removed, however much room the disk has; nil for never.
        package var imageAgeMax: Duration?
        /// The images on the node for which a pod needs credentials.
        package var imageVerification = ImageVerification.pulled
        /// The repositories that `ImageVerification.unlisted` exempts; one that ends in `/*` stands for all below it.
        package var unverifiedImages: [String] = []
        /// The programs that supply the node's credentials for registries.
        package var credentialProviders: [CredentialProvider] = []
        /// The use that containers may make of the node's swap space.
        package var swapBehavior = SwapBehavior.none
        /// The share of the way from its memory request to its limit at which a container is throttled; nil for never.
        package var memoryThrottlingFactor: Double?
        /// The protection of the memory that pods have requested.
        package var memoryReservation = MemoryReservation.none
        /// The number of user and group IDs in a pod's user namespace: a positive multiple of 65,536.
        package var userIDsPerPod: Int64 = 65_536
        /// True if the kubelet was only allowed to start on cgroup v2.
        package var refusesCgroupV1 = false

        /// The feature gates.
        package var features = FeatureGates()

        /// Creates a configuration with defaults for all other settings.
        package init(nodeName: String, nodeIPs: [String], runtimeSocketPath: String) {
            self.nodeName = nodeName
            self.nodeIPs = nodeIPs
            self.runtimeSocketPath = runtimeSocketPath
        }

        /// The total of the resources that are reserved and therefore not available to pods.
        package var reserved: [String: Quantity] {
            var result = self.systemReserved.merging(self.kubeReserved) { $0 + $1 }
            if let cpus = self.reservedCPUs { result["cpu"] = Quantity(Int64(cpus.count)) }
            return result
        }
    }
}
