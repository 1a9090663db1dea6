/// The plugins of kube-scheduler's default profile, in its order.
enum SchedulerPlugin: String, CaseIterable, Sendable {
    case schedulingGates = "SchedulingGates"
    case prioritySort = "PrioritySort"
    case nodeName = "NodeName"
    case nodeUnschedulable = "NodeUnschedulable"
    case taintToleration = "TaintToleration"
    case nodeAffinity = "NodeAffinity"
    case nodePorts = "NodePorts"
    case nodeResourcesFit = "NodeResourcesFit"
    case volumeRestrictions = "VolumeRestrictions"
    case nodeVolumeLimits = "NodeVolumeLimits"
    case volumeBinding = "VolumeBinding"
    case volumeZone = "VolumeZone"
    case podTopologySpread = "PodTopologySpread"
    case interPodAffinity = "InterPodAffinity"
    case dynamicResources = "DynamicResources"
    case defaultPreemption = "DefaultPreemption"
    case balancedAllocation = "NodeResourcesBalancedAllocation"
    case imageLocality = "ImageLocality"
    case defaultBinder = "DefaultBinder"
    case nodeDeclaredFeatures = "NodeDeclaredFeatures"

    /// The plugin's filter. NodeName has none: a pod that names its node is not scheduled.
    var filter: (any Filter.Type)? {
        switch self {
        case .nodeUnschedulable: UnschedulableFilter.self
        case .taintToleration: TaintFilter.self
        case .nodeAffinity: NodeAffinityFilter.self
        case .nodePorts: NodePortsFilter.self
        case .nodeResourcesFit: ResourceFitFilter.self
        case .volumeRestrictions: VolumeRestrictionsFilter.self
        case .nodeVolumeLimits: VolumeLimitsFilter.self
        case .volumeBinding: VolumeBindingFilter.self
        case .volumeZone: VolumeZoneFilter.self
        case .podTopologySpread: TopologySpreadFilter.self
        case .interPodAffinity: PodAffinityFilter.self
        case .dynamicResources: DynamicResourcesFilter.self
        case .nodeDeclaredFeatures: DeclaredFeaturesFilter.self
        case .schedulingGates, .prioritySort, .nodeName, .defaultPreemption, .balancedAllocation, .imageLocality,
            .defaultBinder:
            nil
        }
    }

    /// The plugin's score, with its default weight.
    var score: (type: any Score.Type, weight: Int)? {
        switch self {
        case .taintToleration: (TaintScore.self, 3)
        case .nodeAffinity: (NodeAffinityScore.self, 2)
        case .nodeResourcesFit: (ResourceFitScore.self, 1)
        case .volumeBinding: (StorageCapacityScore.self, 1)
        case .podTopologySpread: (TopologySpreadScore.self, 2)
        case .interPodAffinity: (PodAffinityScore.self, 2)
        case .dynamicResources: (DynamicResourcesScore.self, 2)
        case .balancedAllocation: (BalancedAllocationScore.self, 1)
        case .imageLocality: (ImageLocalityScore.self, 1)
        case .schedulingGates, .prioritySort, .nodeUnschedulable, .nodeName, .nodePorts, .volumeRestrictions,
            .nodeVolumeLimits, .volumeZone, .defaultPreemption, .defaultBinder, .nodeDeclaredFeatures:
            nil
        }
    }
}

/// The things that plugins decide by.
struct PluginInput {
    let pod: ScheduledPod
    let cluster: ClusterState
    let profile: SchedulingProfile
    /// DynamicResources' filter, with the devices that it has found on each node; nil if the pod needs none.
    var claimFilter: DynamicResourcesFilter?
}

/// The PreFilter and Filter extension points. A filter reads the cluster as it is at each call, so that it also
/// answers for a cluster with a few pods fewer or more (`ClusterState.count`).
protocol Filter {
    /// Prepares the filter for a pod; returns nil if it does not apply to the pod.
    /// - Throws: the reason why no node is feasible.
    init?(_ input: PluginInput) throws(Rejection)

    /// Removes the infeasible nodes. Filters work on many nodes at a time, so that each costs only nanoseconds.
    func removeInfeasible(from nodes: inout [NodeSlot])

    /// The reason why it removed a node.
    func rejection(of node: NodeState) -> Rejection
}

/// The PreScore, Score and NormalizeScore extension points.
protocol Score {
    /// Returns a score from 0 to 100 for each node, in their order; nil if the plugin scores all nodes the same.
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]?
}

extension Score {
    /// Scales raw scores so that the greatest is 100; returns nil if all are 0.
    static func normalized(_ raw: [Int]) -> [Int]? {
        guard let greatest = raw.max(), greatest > 0 else { return nil }
        return raw.map { Self.percent(Double($0), of: Double(greatest)) }
    }

    /// Returns the truncated percentage, without the cost or overflow of integer arithmetic.
    @inline(__always) static func percent(_ part: Double, of whole: Double) -> Int { Int(part * 100 / whole) }
}

/// The reason why a filter rejected a node.
struct Rejection: Error, Hashable, Sendable {
    /// The reasons, in Kubernetes' wording.
    var reasons: [String]
    /// True if preemption cannot help (UnschedulableAndUnresolvable).
    var isFinal: Bool

    init(_ reason: String, isFinal: Bool) {
        self.init([reason], isFinal: isFinal)
    }

    init(_ reasons: [String], isFinal: Bool) {
        self.reasons = reasons
        self.isFinal = isFinal
    }
}
