/// All filters, made for one pod.
struct NodeFilters: Sendable {
    private static let all: [any Filter.Type] = [
        NodeUnschedulable.self, NodeName.self, TaintFilter.self, NodeAffinityFilter.self, NodePorts.self,
        ResourceFit.self, VolumeBinding.self, TopologySpread.self, PodAffinityFilter.self,
    ]
    /// Those that look at the pods of other nodes, too.
    private static let lookingAround: Set<String> = [TopologySpread.name, PodAffinityFilter.name]

    private let pod: ScheduledPod
    private let cluster: ClusterState
    private let filters: [any Filter]

    init(_ pod: ScheduledPod, _ cluster: ClusterState) {
        self.init(pod, cluster, Self.all.compactMap { $0.init(pod, cluster) })
    }

    private init(_ pod: ScheduledPod, _ cluster: ClusterState, _ filters: [any Filter]) {
        self.pod = pod
        self.cluster = cluster
        self.filters = filters
    }

    /// The same for the cluster with fewer pods. What had nothing to say about all of them has nothing to say now.
    func reduced(to cluster: ClusterState) -> NodeFilters {
        let looksAround = self.filters.contains { Self.lookingAround.contains(type(of: $0).name) }
        return looksAround ? NodeFilters(self.pod, cluster) : NodeFilters(self.pod, cluster, self.filters)
    }

    /// The reason why the node is infeasible, and the filter plugin that gave it; nil if it is feasible. Pods nominated
    /// to the node count as present, but no pod may depend on them.
    func rejection(of node: NodeState) -> (rejection: Rejection, plugin: String)? {
        let nominated = self.cluster.nominated(to: node.name, besides: self.pod)
        if !nominated.isEmpty {
            var crowded = self.cluster
            for other in nominated { crowded.place(other.pod, on: node.name, isAssumed: false) }
            let filters = NodeFilters(self.pod, crowded)
            if let crowdedNode = crowded.node(node.name), let found = filters.first(crowdedNode) { return found }
        }
        return self.first(node)
    }

    private func first(_ node: NodeState) -> (rejection: Rejection, plugin: String)? {
        for filter in self.filters {
            if let rejection = filter.rejection(of: node) { return (rejection, type(of: filter).name) }
        }
        return nil
    }
}
