internal import KubernetesAPI
internal import Wire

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
        self.init(pod: pod, cluster: cluster, filters: Self.all.compactMap { $0.init(pod, cluster) })
    }

    private init(pod: ScheduledPod, cluster: ClusterState, filters: [any Filter]) {
        self.pod = pod
        self.cluster = cluster
        self.filters = filters
    }

    /// The same for the cluster with fewer pods. What had nothing to say about all of them has nothing to say now.
    func reduced(to cluster: ClusterState) -> NodeFilters {
        let looksAround = self.filters.contains { Self.lookingAround.contains(type(of: $0).name) }
        return looksAround
            ? NodeFilters(self.pod, cluster) : NodeFilters(pod: self.pod, cluster: cluster, filters: self.filters)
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

extension NodeFilters {
    /// Nodes other than the one that the pod names.
    struct NodeName: Filter {
        static let name = "NodeName"
        private let wanted: String

        init?(_ pod: ScheduledPod, _ cluster: ClusterState) {
            self.wanted = pod.pod.spec.nodeName
            if self.wanted.isEmpty { return nil }
        }

        func rejection(of node: NodeState) -> Rejection? {
            guard node.name != self.wanted else { return nil }
            return Rejection("node(s) didn't match the requested node name", isFinal: true)
        }
    }
}

extension NodeFilters {
    /// Nodes that are cordoned off.
    struct NodeUnschedulable: Filter {
        static let name = "NodeUnschedulable"
        private let isTolerated: Bool

        init?(_ pod: ScheduledPod, _ cluster: ClusterState) {
            let taint = CoreV1.Taint {
                $0.key = "node.kubernetes.io/unschedulable"
                $0.effect = "NoSchedule"
            }
            self.isTolerated = pod.pod.spec.tolerations.contains { $0.tolerates(taint) }
        }

        func rejection(of node: NodeState) -> Rejection? {
            guard node.node?.spec.unschedulable ?? false, !self.isTolerated else { return nil }
            return Rejection("node(s) were unschedulable", isFinal: true)
        }
    }
}
