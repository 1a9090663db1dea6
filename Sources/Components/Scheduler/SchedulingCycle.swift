internal import Core
internal import KubernetesAPI

/// One attempt to find a node for a pod: filters, then scores, or else the reasons and preemption.
struct SchedulingCycle {
    /// The end of a cycle.
    enum Outcome {
        case node(String)
        case unschedulable(Diagnosis)
        /// A plugin has failed, with this message.
        case error(String)
    }

    /// The reasons why no node is feasible.
    struct Diagnosis: Sendable {
        /// The reasons, without the result of preemption.
        var reasons: String
        /// The filters that rejected nodes, whose events may help the pod; empty if any event may.
        var plugins: Set<SchedulerPlugin> = []
        /// The outcome of preemption; nil if it was not tried.
        var preemption: Preemption.Outcome?
        /// The verdict of DynamicResources' PostFilter; nil if it has nothing to say.
        var claimVerdict: String?
        /// A change to a ResourceClaim that may let the next attempt succeed.
        var release: ClaimRelease?

        /// The message of the FailedScheduling event.
        var message: String {
            if case .candidates(let all) = self.preemption, let best = PreemptionCandidate.best(of: all) {
                let plan = "on node \(best.node), preempting \(best.victims.count) victims"
                return "\(self.reasons) preemption: found a potential placement for pod \(plan)"
            }
            let verdict = self.claimVerdict.map { " \($0)" }
            guard case .refused(let reason, _) = self.preemption else { return self.reasons + (verdict ?? "") }
            return "\(self.reasons)\(verdict.map { $0 + "," } ?? "") preemption: \(reason)"
        }
    }

    /// A search ends early only in clusters of more nodes than this.
    private static let feasibleMin = 100
    private static let batchMin = 32

    private(set) var input: PluginInput
    private var filters: [(plugin: SchedulerPlugin, filter: any Filter)] = []
    /// The reason why no node is feasible, from a plugin's PreFilter.
    private var problem: (plugin: SchedulerPlugin, rejection: Rejection)?
    /// The only nodes that need a look, if the pod names some.
    private var named: [NodeSlot]?

    private var cluster: ClusterState { self.input.cluster }

    init(_ input: PluginInput) {
        self.input = input
        input.cluster.trimIndex()
        for plugin in input.profile.filters {
            do {
                guard let filter = try plugin.filter?.init(input) else { continue }
                self.filters.append((plugin, filter))
                if plugin == .dynamicResources { self.input.claimFilter = filter as? DynamicResourcesFilter }
                guard plugin == .nodeAffinity, let names = (filter as? NodeAffinityFilter)?.nodeNames else { continue }
                self.named = names.sorted().compactMap { input.cluster.node($0)?.slot }
            } catch {
                self.problem = (plugin, error)
                return
            }
        }
    }

    /// - Parameters:
    ///   - verdict: the extenders' answer about nodes that were feasible when they were asked.
    ///   - random: chooses between nodes that are equally good.
    func run(with verdict: ExtenderVerdict? = nil, random: inout SeededGenerator) -> Outcome {
        var nodes = self.feasibleNominated()
        if let verdict {
            var passed = verdict.feasible.compactMap { self.cluster.node($0)?.slot }
            self.removeInfeasible(from: &passed)
            if !nodes.contains(where: passed.contains) { nodes = passed }
        } else if nodes.isEmpty {
            nodes = self.search()
        }
        if let error = self.input.claimFilter?.error(hasFeasibleNode: !nodes.isEmpty) { return .error(error) }
        guard !nodes.isEmpty else { return .unschedulable(self.diagnose(verdict, random: &random)) }
        return .node(self.cluster.nodes[self.best(of: nodes, verdict, random: &random)].name)
    }

    // MARK: Filtering

    /// Returns the pod's nominated node, if it has one and that is feasible.
    func feasibleNominated() -> [NodeSlot] {
        guard self.cluster.hasNominations, let name = self.cluster.nomination(of: self.input.pod.key) else { return [] }
        var nodes = self.cluster.node(name).map { [$0.slot] } ?? []
        self.removeInfeasible(from: &nodes)
        return nodes
    }

    /// Enough feasible nodes to choose from (`percentageOfNodesToScore`).
    func search() -> [NodeSlot] {
        let order = self.named ?? self.cluster.order
        let wanted = self.feasibleWanted(of: order.count)
        var feasible = [NodeSlot]()
        var seen = 0
        while seen < order.count, feasible.count < wanted {
            let start = (self.cluster.searchStart + seen) % order.count
            // The fewer have passed so far, the more are needed for the rest.
            let expected = (wanted - feasible.count) * max(1, seen / (feasible.count + 1))
            let count = min(max(Self.batchMin, min(expected, max(wanted, seen))), order.count - max(start, seen))
            var batch = Array(order[start..<start + count])
            self.removeInfeasible(from: &batch)
            feasible += batch
            seen += count
        }
        if self.named == nil, seen > 0 { self.cluster.searchStart = (self.cluster.searchStart + seen) % order.count }
        return feasible
    }

    private func feasibleWanted(of count: Int) -> Int {
        let configured = self.input.profile.percentageOfNodesToScore
        let percentage = configured > 0 ? configured : max(5, 50 - count / 125)
        return min(count, max(Self.feasibleMin, count * percentage / 100))
    }

    /// Removes the infeasible nodes. A node must be feasible both with and without the pods nominated to it.
    func removeInfeasible(from nodes: inout [NodeSlot]) {
        if self.problem != nil { nodes = [] }
        for (_, filter) in self.filters where !nodes.isEmpty { filter.removeInfeasible(from: &nodes) }
        guard self.cluster.hasNominations else { return }
        let states = self.cluster.nodes
        nodes.keep { self.rejectionBesideNominated(states[$0]) == nil }
    }

    /// The first filter that rejects a node, with its reason; nil if the node is feasible.
    func rejection(of node: NodeState) -> (plugin: SchedulerPlugin, rejection: Rejection)? {
        self.problem ?? self.rejectionBesideNominated(node) ?? self.firstRejection(of: node)
    }

    private func rejectionBesideNominated(_ node: NodeState) -> (plugin: SchedulerPlugin, rejection: Rejection)? {
        let pod = self.input.pod
        func counts(_ other: Resident) -> Bool { other.pod.priority >= pod.priority && other.pod.key != pod.key }
        guard node.nominated.contains(where: counts) else { return nil }
        for other in node.nominated where counts(other) { self.cluster.count(other, on: node, times: 1) }
        defer { for other in node.nominated where counts(other) { self.cluster.count(other, on: node, times: -1) } }
        return self.firstRejection(of: node)
    }

    private func firstRejection(of node: NodeState) -> (plugin: SchedulerPlugin, rejection: Rejection)? {
        var nodes = [node.slot]
        for (plugin, filter) in self.filters {
            filter.removeInfeasible(from: &nodes)
            if nodes.isEmpty { return (plugin, filter.rejection(of: node)) }
        }
        return nil
    }

    // MARK: Scoring

    /// The weighted sum of all plugins' scores, for each node.
    func scores(of nodes: [NodeSlot]) -> [Int] {
        var totals = [Int](repeating: 0, count: nodes.count)
        for (plugin, weight) in self.input.profile.scores {
            guard let scores = plugin.score?.type.scores(of: nodes, self.input) else { continue }
            for place in totals.indices { totals[place] += scores[place] * weight }
        }
        return totals
    }

    private func best(of nodes: [NodeSlot], _ verdict: ExtenderVerdict?, random: inout SeededGenerator) -> NodeSlot {
        guard nodes.count > 1 else { return nodes[0] }
        var totals = self.scores(of: nodes)
        if let verdict {
            for place in totals.indices { totals[place] += verdict.scores[self.cluster.nodes[nodes[place]].name] ?? 0 }
        }
        let greatest = totals.max()
        var equals = Array(nodes.indices)
        equals.keep { totals[$0] == greatest }
        return nodes[equals.randomElement(using: &random) ?? 0]
    }

    // MARK: Diagnosis

    private func diagnose(_ verdict: ExtenderVerdict?, random: inout SeededGenerator) -> Diagnosis {
        let order = self.cluster.order
        let states = self.cluster.nodes
        guard !order.isEmpty else { return Diagnosis(reasons: "no nodes available to schedule pods") }
        var reasons = ReasonHistogram()
        var plugins: Set<SchedulerPlugin> = []
        var resolvable: [NodeState] = []
        var left = self.problem == nil ? self.named ?? order : []
        func note(_ rejection: Rejection?, of node: NodeSlot) {
            guard let rejection else { return }
            reasons.add(rejection.reasons)
            if !rejection.isFinal { resolvable.append(states[node]) }
        }
        left.keep { node in
            guard let found = self.rejectionBesideNominated(states[node]) else { return true }
            plugins.insert(found.plugin)
            note(found.rejection, of: node)
            return false
        }
        for (plugin, filter) in self.filters {
            let before = left
            filter.removeInfeasible(from: &left)
            if left.count < before.count { plugins.insert(plugin) }
            for node in before.removing(left) { note(filter.rejection(of: states[node]), of: node) }
        }
        for node in left { note(verdict?.rejections[states[node].name], of: node) }
        if let named, named.count < order.count {
            reasons.add(["node(s) didn't satisfy plugin(s) [NodeAffinity]"], times: order.count - named.count)
            plugins.insert(.nodeAffinity)
        }
        var diagnosis = Diagnosis(reasons: reasons.message(nodeCount: order.count), plugins: plugins)
        if let problem {
            // A problem with the pod itself is reported once, not for each node.
            let text = "0/\(order.count) nodes are available: \(problem.rejection.reasons.joined(separator: ", "))."
            diagnosis = Diagnosis(reasons: text, plugins: [problem.plugin])
        }
        // Nobody knows what makes an extender change its mind.
        if verdict != nil { diagnosis.plugins = [] }
        if self.input.profile.releasesClaims {
            if let problem, problem.plugin != .dynamicResources {
                // kube-scheduler says this, and tries no preemption, when a plugin before DynamicResources has
                // ruled out all nodes at once.
                diagnosis.claimVerdict = "not found"
                return diagnosis
            }
            self.considerRelease(for: &diagnosis)
        }
        if self.input.profile.preempts { diagnosis.preemption = Preemption(self).run(on: resolvable, random: &random) }
        return diagnosis
    }

    private func considerRelease(for diagnosis: inout Diagnosis) {
        diagnosis.release = self.input.claimFilter?.release
        switch diagnosis.release?.action {
        case .deallocate: diagnosis.claimVerdict = "deallocation of ResourceClaim completed"
        case .delete: diagnosis.claimVerdict = "deletion of ResourceClaim completed"
        case .unreserve, nil: break
        }
    }
}

/// The reasons for which nodes were ruled out, each with the number of those.
struct ReasonHistogram {
    private var counts: [[String]: Int] = [:]
    /// The current run of nodes with the same reasons, which avoids hashing the reasons for each node.
    private var run: (reasons: [String], count: Int) = ([], 0)

    mutating func add(_ reasons: [String], times: Int = 1) {
        if reasons != self.run.reasons {
            self.counts[self.run.reasons, default: 0] += self.run.count
            self.run = (reasons, 0)
        }
        self.run.count += times
    }

    func message(nodeCount: Int) -> String {
        let all = (self.counts.map { ($0, $1) } + [self.run]).flatMap { reasons, count in reasons.map { ($0, count) } }
        let reasons = Dictionary(all, uniquingKeysWith: +).filter { $0.value > 0 }.map { "\($0.value) \($0.key)" }
            .sorted().joined(separator: ", ")
        return "0/\(nodeCount) nodes are available:" + (reasons.isEmpty ? "" : " \(reasons).")
    }
}
