internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A topology spread constraint, with the counts of the pods that it is about.
private struct SpreadConstraint {
    let topologyKey: String
    let maxSkew: Int
    let minDomains: Int
    let isSelfMatching: Bool
    let counts: DomainCounts

    /// The pod's constraints of one kind, or the profile's if it has none at all.
    /// - Parameter needsAllKeys: nodes that lack one of the topology keys count for none of the constraints.
    static func all(_ input: PluginInput, required: Bool, needsAllKeys: Bool) -> [SpreadConstraint] {
        let pod = input.pod
        let spec = input.pod.pod.spec
        let own = spec.topologySpreadConstraints
        let chosen = (own.isEmpty ? input.profile.defaultConstraints : own)
            .filter { ($0.whenUnsatisfiable != .scheduleAnyway) == required }
        guard !chosen.isEmpty else { return [] }
        let shared = own.isEmpty ? input.cluster.selectors.selector(for: pod) : nil
        guard !own.isEmpty || shared != nil else { return [] }
        let labelKeys = needsAllKeys && chosen.count > 1 ? chosen.map(\.topologyKey) : []
        let selection = NodeSelection(spec)
        let tolerations = spec.tolerations
        return chosen.map { constraint in
            let selector = shared ?? constraint.selector(forLabels: pod.traits.labels)
            let scope = DomainCounts.Scope(
                labelKeys: labelKeys,
                selection: constraint.nodeAffinityPolicy == .ignore ? nil : selection,
                tolerations: constraint.nodeTaintsPolicy == .honor ? tolerations : nil
            )
            let query = DomainCounts.Query.selected(selector, namespace: pod.key.namespace)
            return SpreadConstraint(
                topologyKey: constraint.topologyKey,
                maxSkew: Int(constraint.maxSkew),
                minDomains: Int(constraint.minDomains ?? 1),
                isSelfMatching: selector.matches(pod.traits.labels),
                counts: input.cluster.counts(.init(query: query, topologyKey: constraint.topologyKey, scope: scope))
            )
        }
    }

    /// The maximum number of matching pods that a domain may have for this pod to be placed there.
    var countMax: Int {
        // With fewer domains than wanted, the missing ones count as empty.
        let least = self.counts.domainsInScope < self.minDomains ? 0 : self.counts.minimum
        return least + self.maxSkew - (self.isSelfMatching ? 1 : 0)
    }
}

extension CoreV1.TopologySpreadConstraint {
    /// The label selector, with the values that a pod has for `matchLabelKeys`.
    func selector(forLabels labels: [String: String]) -> LabelSelector {
        guard self.labelSelector != nil, let selector = try? LabelSelector(self.labelSelector) else { return .nothing }
        let same = self.matchLabelKeys.compactMap { key in
            labels[key].flatMap { try? LabelRequirement(key: key, operator: .equals, values: [$0]) }
        }
        return same.isEmpty ? selector : LabelSelector(selector.requirements + same)
    }
}

/// PodTopologySpread: rules out nodes on which the pod would violate the `maxSkew` of a required constraint.
struct TopologySpreadFilter: Filter {
    private let constraints: [SpreadConstraint]

    init?(_ input: PluginInput) {
        self.constraints = SpreadConstraint.all(input, required: true, needsAllKeys: true)
        if self.constraints.isEmpty { return nil }
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        for constraint in self.constraints {
            let counts = constraint.counts.snapshot
            let countMax = constraint.countMax
            nodes.keep { counts[$0] ?? .max <= countMax }
        }
    }

    func rejection(of node: NodeState) -> Rejection {
        let violated = self.constraints.first { $0.counts.snapshot[node.slot] ?? .max > $0.countMax }
        return violated?.counts.snapshot[node.slot] == nil
            ? Rejection("node(s) didn't match pod topology spread constraints (missing required label)", isFinal: true)
            : Rejection("node(s) didn't match pod topology spread constraints", isFinal: false)
    }
}

/// PodTopologySpread: prefers nodes whose domains have fewer matching pods.
enum TopologySpreadScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        // The system's default constraints name zones, but must still spread over hosts in a cluster without zones.
        let needsAllKeys = !input.profile.hasSystemSpread || !input.pod.pod.spec.topologySpreadConstraints.isEmpty
        let constraints = SpreadConstraint.all(input, required: false, needsAllKeys: needsAllKeys)
        guard !constraints.isEmpty else { return nil }
        var places = Array(nodes.indices)
        for counts in needsAllKeys ? constraints.map(\.counts.snapshot) : [] {
            places.keep { counts[nodes[$0]] != nil }
        }
        var sums = [Double](repeating: 0, count: nodes.count)
        for constraint in constraints {
            let counts = constraint.counts.snapshot
            let isByHost = constraint.topologyKey == "kubernetes.io/hostname"
            // A pod weighs more where there are many domains to choose from.
            let weight = log(Double(2 + (isByHost ? places.count : counts.domainCount(of: places.map { nodes[$0] }))))
            for place in places {
                guard let count = counts[nodes[place]] else { continue }
                sums[place] += Double(count) * weight + Double(constraint.maxSkew - 1)
            }
        }
        var least = Double.infinity
        var greatest = 0.0
        for place in places {
            sums[place] = Double(Int(sums[place] + 0.5))
            least = min(least, sums[place])
            greatest = max(greatest, sums[place])
        }
        var scores = [Int](repeating: 0, count: nodes.count)
        for place in places {
            scores[place] = greatest == 0 ? 100 : Self.percent(greatest + least - sums[place], of: greatest)
        }
        return scores
    }
}

extension DomainCounts.Snapshot {
    /// Returns the number of domains that the nodes are in; nodes without the label count as one more.
    fileprivate func domainCount(of nodes: [NodeSlot]) -> Int {
        var isSeen = [Bool](repeating: false, count: self.counts.count + 1)
        for node in nodes { isSeen[Int(self.domains[node]) + 1] = true }
        return isSeen.count { $0 }
    }
}
