internal import Core
internal import KubernetesAPI

/// The node selected for a pod, or the reason why it is unschedulable.
struct SchedulingDecision: Sendable {
    /// The result of evaluating all nodes.
    enum Outcome: Hashable, Sendable {
        case node(String)
        /// `plugins`: the filters that ruled nodes out, any of which may change its mind.
        case unschedulable(message: String, plugins: Set<String>)
    }

    let outcome: Outcome
    /// The result of preemption, if no node is feasible.
    let preemption: Preemption.Outcome?

    private static let scores: [any Score.Type] = [
        TaintScore.self, NodeAffinityScore.self, LeastAllocated.self, SpreadScore.self, PodAffinityScore.self,
        BalancedAllocation.self, ImageLocality.self,
    ]

    /// Decides about a pod. `random` chooses between nodes that are equally good.
    init(_ pod: ScheduledPod, _ cluster: ClusterState, random: inout SeededGenerator) {
        let nodes = cluster.nodes
        guard !nodes.isEmpty else {
            self.outcome = .unschedulable(message: "no nodes available to schedule pods", plugins: [])
            self.preemption = nil
            return
        }
        let filters = NodeFilters(pod, cluster)
        var feasible: [NodeState] = []
        var rejections: [(node: NodeState, rejection: Rejection)] = []
        var plugins: Set<String> = []
        let problem = cluster.volumes.problem(of: pod)
        if let problem {
            rejections = nodes.map { ($0, Rejection(problem, isFinal: true)) }
            plugins = [VolumeBinding.name]
        } else {
            for node in nodes {
                guard let (rejection, plugin) = filters.rejection(of: node) else {
                    feasible.append(node)
                    continue
                }
                rejections.append((node, rejection))
                plugins.insert(plugin)
            }
        }
        guard feasible.isEmpty else {
            // Others have gone to make room for it there.
            let nominated = cluster.nomination(of: pod.key)
            let node = feasible.first { $0.name == nominated }?.name
            self.outcome = .node(node ?? Self.best(of: feasible, for: pod, in: cluster, random: &random))
            self.preemption = nil
            return
        }
        let preemption = Preemption(for: pod, in: cluster, filters).run(rejections, random: &random)
        // What is wrong with the pod itself is said once, not of each node.
        let reasons = problem ?? Self.counted(rejections.flatMap(\.rejection.reasons))
        var message = "0/\(nodes.count) nodes are available: \(reasons)."
        if case .refused(let reason, _) = preemption { message += " preemption: \(reason)" }
        self.outcome = .unschedulable(message: message, plugins: plugins)
        self.preemption = preemption
    }

    private static func best(
        of nodes: [NodeState],
        for pod: ScheduledPod,
        in cluster: ClusterState,
        random: inout SeededGenerator
    ) -> String {
        if nodes.count == 1 { return nodes[0].name }
        var totals = [Double](repeating: 0, count: nodes.count)
        for score in Self.scores {
            guard let scores = score.scores(of: nodes, for: pod, in: cluster) else { continue }
            for (place, value) in scores.enumerated() { totals[place] += value.rounded(.down) * score.weight }
        }
        let greatest = totals.max() ?? 0
        let equals = nodes.indices.filter { totals[$0] == greatest }
        let place = equals.randomElement(using: &random) ?? 0
        return nodes[place].name
    }

    /// Reasons, each with how often it is there, sorted.
    static func counted(_ reasons: [String]) -> String {
        var counts: [String: Int] = [:]
        for reason in reasons { counts[reason, default: 0] += 1 }
        return counts.map { "\($0.value) \($0.key)" }.sorted().joined(separator: ", ")
    }
}
