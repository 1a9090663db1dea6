internal import KubernetesAPI

/// The node information that is exposed to its pods.
struct NodeFacts: Hashable, Sendable {
    var name: String
    /// The node's addresses, the primary one first.
    var ips: [String]
    var cpuCores: Int64
    var memoryBytes: Int64
    /// The node's allocatable when the kubelet started. It is not read from the Node, so that it needs no API server.
    var allocatable: [String: Quantity]
    /// The runtime's name, which container ids in statuses begin with.
    var runtimeName: String
    /// The feature gates that apply to the pods.
    var features = FeatureGates()
    /// True if the OOM killer ends all processes of a container together, which only cgroup v2 can.
    var killsContainersWhole = false
    /// The swap space that is shared among the containers; 0 if they get none.
    var podSwapBytes: Int64 = 0
    /// True if the node has swap space, and cgroups that can limit its use apart from that of memory.
    var limitsSwap = false
    /// The protection and throttling of memory; nil on cgroup v1.
    var memoryQoS: MemoryQoS?
    /// The longest delay before a container is restarted.
    var crashBackOffMax = Duration.seconds(300)
    /// The processors' counters of thermal throttling, which are masked because they tell of other pods' work.
    var throttlePaths: [String] = []

    init(
        name: String,
        ips: [String],
        cpuCores: Int64 = 1,
        memoryBytes: Int64 = 1 << 30,
        runtimeName: String = "martlet"
    ) {
        self.name = name
        self.ips = ips
        self.cpuCores = cpuCores
        self.memoryBytes = memoryBytes
        self.allocatable = ["cpu": Quantity(cpuCores), "memory": Quantity(memoryBytes)]
        self.runtimeName = runtimeName
    }
}
