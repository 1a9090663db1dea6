internal import Core
internal import KubernetesAPI
internal import Wire

/// DefaultPreemption: looks for lower-priority pods whose eviction makes room for an unschedulable pod.
struct Preemption {
    /// The result of a preemption attempt.
    enum Outcome: Sendable {
        /// The nodes on which preemption would make room; never empty.
        case candidates([PreemptionCandidate])
        /// Preemption is not possible. With `keepsNomination`, the pod stays nominated to its node.
        case refused(reason: String, keepsNomination: Bool)
    }

    private static let noVictims = "No preemption victims found for incoming pod"

    private let cycle: SchedulingCycle
    private var pod: ScheduledPod { self.cycle.input.pod }
    private var cluster: ClusterState { self.cycle.input.cluster }

    /// - Parameter cycle: a scheduling cycle that found no feasible node.
    init(_ cycle: SchedulingCycle) { self.cycle = cycle }

    /// - Parameters:
    ///   - nodes: the nodes that might be feasible with fewer pods.
    ///   - random: chooses the nodes to look at first.
    func run(on nodes: [NodeState], random: inout SeededGenerator) -> Outcome {
        if let reason = self.ineligibility(among: nodes) { return .refused(reason: reason, keepsNomination: true) }
        var reasons = ReasonHistogram()
        reasons.add(["Preemption is not helpful for scheduling"], times: self.cluster.order.count - nodes.count)
        if self.cluster.priorities.elements.contains(where: { $0 < self.pod.priority }) {
            let candidates = self.candidates(among: nodes, rejections: &reasons, random: &random)
            if !candidates.isEmpty { return .candidates(candidates) }
        } else {
            reasons.add([Self.noVictims], times: nodes.count)
        }
        return .refused(reason: reasons.message(nodeCount: self.cluster.order.count), keepsNomination: false)
    }

    /// The reason why the pod is not eligible to preempt now, in Kubernetes' wording; nil if it is.
    private func ineligibility(among nodes: [NodeState]) -> String? {
        if self.pod.pod.spec.preemptionPolicy == .never { return "not eligible due to preemptionPolicy=Never." }
        guard let name = self.cluster.nomination(of: self.pod.key), let node = nodes.first(where: { $0.name == name })
        else { return nil }
        let isMakingRoom = node.residents.lazy.map(\.pod).contains { other in
            other.priority < self.pod.priority && other.traits.isTerminating && PreemptionCondition.isSet(on: other.pod)
        }
        return isMakingRoom ? "not eligible due to a terminating pod on the nominated node." : nil
    }

    private func candidates(
        among nodes: [NodeState],
        rejections: inout ReasonHistogram,
        random: inout SeededGenerator
    ) -> [PreemptionCandidate] {
        let profile = self.cycle.input.profile
        let budgets = DisruptionBudgets(self.cluster.budgets.values)
        let enough = max(nodes.count * profile.candidateNodesPercentage / 100, profile.candidateNodesMin)
        let start = nodes.indices.randomElement(using: &random) ?? 0
        var candidates: [PreemptionCandidate] = []
        var hasHarmless = false
        for node in nodes[start...] + nodes[..<start] {
            if candidates.count >= enough, hasHarmless { break }
            do {
                let candidate = try self.candidate(node, budgets: budgets)
                candidates.append(candidate)
                hasHarmless = hasHarmless || candidate.violations == 0
            } catch {
                rejections.add(error.reasons)
            }
        }
        return candidates
    }

    /// Selects the victims on a node: as few lower-priority pods as possible, preferring those that no budget protects.
    private func candidate(_ node: NodeState, budgets: DisruptionBudgets) throws(Rejection) -> PreemptionCandidate {
        let priority = self.pod.priority
        let lesser = node.residents.filter { $0.pod.priority < priority }.sorted {
            $0.pod.isMoreImportant(than: $1.pod)
        }
        guard !lesser.isEmpty else { throw Rejection(Self.noVictims, isFinal: true) }
        var gone = lesser
        for other in gone { self.cluster.count(other, on: node, times: -1) }
        defer { for other in gone { self.cluster.count(other, on: node, times: 1) } }
        if let found = self.cycle.rejection(of: node) { throw found.rejection }
        let violating = budgets.violated(by: lesser.map(\.pod))
        if !violating.isEmpty {
            gone = lesser.filter { violating.contains($0.pod.key) } + lesser.filter { !violating.contains($0.pod.key) }
        }
        gone = gone.filter { !self.reprieve($0, on: node) }
        guard !gone.isEmpty else {
            throw Rejection("expected at least one victim pod on node \"\(node.name)\"", isFinal: true)
        }
        return PreemptionCandidate(
            node: node.name,
            victims: gone.map(\.pod).sorted { $0.isMoreImportant(than: $1) },
            violations: gone.count { violating.contains($0.pod.key) }
        )
    }

    /// Puts a potential victim back if the node stays feasible with it; returns true if so.
    private func reprieve(_ other: Resident, on node: NodeState) -> Bool {
        self.cluster.count(other, on: node, times: 1)
        var nodes = [node.slot]
        self.cycle.removeInfeasible(from: &nodes)
        if nodes.isEmpty { self.cluster.count(other, on: node, times: -1) }
        return !nodes.isEmpty
    }
}
