internal import Core
internal import KubernetesAPI
internal import Wire

/// Looks for less important pods whose end makes room for one that found none (Kubernetes' DefaultPreemption).
struct Preemption: Sendable {
    /// The result of a preemption attempt.
    enum Outcome: Sendable {
        case candidate(PreemptionCandidate)
        /// `keepsNomination`: the pod may still count on the node where room is being made for it.
        case refused(reason: String, keepsNomination: Bool)
    }

    /// So many candidates, or a tenth of the nodes if that is more, are enough to choose from.
    private static let candidatesMin = 100

    private let pod: ScheduledPod
    private let cluster: ClusterState
    private let filters: NodeFilters
    private let budgets: DisruptionBudgets

    /// - Parameter filters: those that no node has passed.
    init(for pod: ScheduledPod, in cluster: ClusterState, _ filters: NodeFilters) {
        self.pod = pod
        self.cluster = cluster
        self.filters = filters
        self.budgets = DisruptionBudgets(cluster.budgets.values)
    }

    /// - Parameters:
    ///   - rejections: why each node will not do as it is.
    ///   - random: chooses the nodes to look at first.
    func run(_ rejections: [(node: NodeState, rejection: Rejection)], random: inout SeededGenerator) -> Outcome {
        if let reason = self.ineligibility(rejections) { return .refused(reason: reason, keepsNomination: true) }
        let nodes = rejections.filter { !$0.rejection.isFinal }.map(\.node)
        var reasons = [String](
            repeating: "Preemption is not helpful for scheduling",
            count: rejections.count - nodes.count
        )
        var candidates: [PreemptionCandidate] = []
        let enough = max(nodes.count / 10, Self.candidatesMin)
        let start = nodes.indices.randomElement(using: &random) ?? 0
        for node in nodes[start...] + nodes[..<start] {
            if candidates.count >= enough, candidates.contains(where: { $0.violations == 0 }) { break }
            switch self.attempt(node) {
            case .success(let candidate): candidates.append(candidate)
            case .failure(let refusal): reasons += refusal.reasons
            }
        }
        if let best = PreemptionCandidate.best(of: candidates) { return .candidate(best) }
        let counts = SchedulingDecision.counted(reasons)
        return .refused(reason: "0/\(rejections.count) nodes are available: \(counts).", keepsNomination: false)
    }

    /// The reason why the pod is not eligible to preempt now, in Kubernetes' wording; nil if it is.
    private func ineligibility(_ rejections: [(node: NodeState, rejection: Rejection)]) -> String? {
        if self.pod.pod.spec.preemptionPolicy == "Never" { return "not eligible due to preemptionPolicy=Never." }
        guard let name = self.cluster.nomination(of: self.pod.key),
            let nominated = rejections.first(where: { $0.node.name == name }), !nominated.rejection.isFinal
        else { return nil }
        let isMakingRoom = nominated.node.pods.values.contains { other in
            other.priority < self.pod.priority && other.pod.metadata.deletionTimestamp != nil
                && PreemptionCondition.isSet(on: other.pod)
        }
        return isMakingRoom ? "not eligible due to a terminating pod on the nominated node." : nil
    }

    /// The reasons why preemption does not help on a node.
    private struct Refusal: Error {
        var reasons: [String]
    }

    /// The pods that have to go from a node: as few as possible of those that are less important, and rather those that
    /// no budget keeps.
    private func attempt(_ node: NodeState) -> Result<PreemptionCandidate, Refusal> {
        let lesser = node.pods.values.filter { $0.priority < self.pod.priority }
            .sorted { $0.isMoreImportant(than: $1) }
        guard !lesser.isEmpty else {
            return .failure(Refusal(reasons: ["No preemption victims found for incoming pod"]))
        }
        var cluster = self.cluster
        for other in lesser { cluster.removePod(other.key) }
        if let rejection = self.rejection(of: node.name, in: cluster) {
            return .failure(Refusal(reasons: rejection.reasons))
        }
        let violating = self.budgets.violated(by: lesser)
        var victims: [ScheduledPod] = []
        for other in lesser.filter({ violating.contains($0.key) }) + lesser.filter({ !violating.contains($0.key) }) {
            var fuller = cluster
            fuller.place(other.pod, on: node.name, isAssumed: false)
            if self.rejection(of: node.name, in: fuller) == nil { cluster = fuller } else { victims.append(other) }
        }
        guard !victims.isEmpty else {
            return .failure(Refusal(reasons: ["expected at least one victim pod on node \"\(node.name)\""]))
        }
        return .success(
            PreemptionCandidate(
                node: node.name,
                victims: victims.sorted { $0.isMoreImportant(than: $1) },
                violations: victims.count { violating.contains($0.key) }
            )
        )
    }

    private func rejection(of node: String, in cluster: ClusterState) -> Rejection? {
        cluster.node(node).flatMap { self.filters.reduced(to: cluster).rejection(of: $0)?.rejection }
    }
}
