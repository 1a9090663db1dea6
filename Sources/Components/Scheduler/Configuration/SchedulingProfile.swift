internal import KubernetesAPI
internal import Wire

/// The plugins, weights and arguments for the pods of one `schedulerName`; kube-scheduler's defaults unless changed.
struct SchedulingProfile: Sendable {
    /// NodeResourcesFit's `scoringStrategy`.
    enum FitStrategy: Sendable {
        case leastAllocated, mostAllocated
        /// The score for each utilization from 0 to 100.
        case requestedToCapacityRatio([Int])
    }

    static let defaultName = "default-scheduler"

    var filters = SchedulerPlugin.allCases.filter { $0.filter != nil }
    var scores = SchedulerPlugin.allCases.compactMap { plugin in plugin.score.map { (plugin, $0.weight) } }
    var obeysGates = true
    var preempts = true
    var releasesClaims = true
    /// The percentage of nodes to find feasible before scoring; 0 adapts it to the size of the cluster.
    var percentageOfNodesToScore = 0

    var addedAffinity: CoreV1.NodeAffinity?
    var ignoredResources: Set<String> = []
    var ignoredResourceGroups: Set<String> = []
    var fitStrategy = FitStrategy.leastAllocated
    var fitResources: [(name: String, weight: Int)] = [("cpu", 1), ("memory", 1)]
    var balancedResources = ["cpu", "memory"]
    var bindTimeout = Duration.seconds(600)
    /// VolumeBinding's score for each utilization of storage from 0 to 100. By default, the most room wins.
    var storageShape = (0...100).map { 100 - $0 }
    /// DynamicResources' `filterTimeout`; zero for none.
    var deviceSearchTimeout = Duration.seconds(10)
    /// The steps of a search for devices on one node. They stand for the timeout, because decisions read no clock,
    /// and are always limited, because all pods wait meanwhile.
    var deviceSearchSteps: Int {
        let longest = Duration.seconds(100)
        let timeout = self.deviceSearchTimeout == .zero ? longest : min(self.deviceSearchTimeout, longest)
        return Int(timeout / .microseconds(50))
    }
    /// The longest wait for the binding conditions of devices.
    var deviceBindingTimeout = Duration.seconds(600)
    /// True if `defaultConstraints` are the system's.
    var hasSystemSpread = true
    var defaultConstraints = [("kubernetes.io/hostname", 3), ("topology.kubernetes.io/zone", 5)].map {
        (key: String, skew: Int32) in
        CoreV1.TopologySpreadConstraint {
            $0.topologyKey = key
            $0.maxSkew = skew
            $0.whenUnsatisfiable = .scheduleAnyway
        }
    }
    var hardAffinityWeight = 1
    var ignoresPreferredTermsOfExistingPods = false
    var candidateNodesPercentage = 10
    var candidateNodesMin = 100

    /// True if somebody else accounts for an extended resource.
    func ignores(_ resource: String) -> Bool {
        guard let slash = resource.firstIndex(of: "/") else { return false }
        return self.ignoredResources.contains(resource)
            || self.ignoredResourceGroups.contains(String(resource[..<slash]))
    }
}
