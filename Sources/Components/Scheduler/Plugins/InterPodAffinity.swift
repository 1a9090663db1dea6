/// InterPodAffinity: rules out nodes that violate the pod's required affinity or anti-affinity, or the anti-affinity of
/// existing pods.
struct PodAffinityFilter: Filter {
    /// For each affinity term, the pods that match all of them.
    private let wanted: [DomainCounts]
    private let unwanted: [DomainCounts]
    /// The counts of the pods whose anti-affinity matches this pod.
    private let objecting: [DomainCounts]
    private let isSelfMatching: Bool

    init?(_ input: PluginInput) {
        let pod = input.pod.traits
        let cluster = input.cluster
        let affinity = pod.terms.filter { $0.kind == .affinity }
        self.wanted = affinity.map { cluster.counts(.init(query: .matchingAll(affinity), topologyKey: $0.topologyKey)) }
        self.unwanted = pod.terms.filter { $0.kind == .antiAffinity }.map(cluster.counts(matching:))
        self.objecting = cluster.terms(about: pod) { $0 == .antiAffinity }.map(cluster.counts(carrying:))
        self.isSelfMatching = affinity.allSatisfy { $0.matches(pod, namespaces: cluster.index.namespaces) }
        if self.wanted.isEmpty, self.unwanted.isEmpty, self.objecting.isEmpty { return nil }
    }

    /// The number of matching pods required; 0 for the first pod of a group with affinity to itself.
    private var neighborsMin: Int { self.isSelfMatching && self.wanted.allSatisfy { $0.total == 0 } ? 0 : 1 }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        let neighborsMin = self.neighborsMin
        for counts in self.wanted.lazy.map(\.snapshot) { nodes.keep { counts[$0] ?? -1 >= neighborsMin } }
        for counts in self.unwanted.lazy.map(\.snapshot) { nodes.keep { counts[$0] ?? 0 == 0 } }
        for counts in self.objecting.lazy.map(\.snapshot) { nodes.keep { counts[$0] ?? 0 == 0 } }
    }

    func rejection(of node: NodeState) -> Rejection {
        if self.wanted.contains(where: { $0.snapshot[node.slot] ?? -1 < self.neighborsMin }) {
            return Rejection("node(s) didn't match pod affinity rules", isFinal: true)
        }
        return self.unwanted.contains { $0.snapshot[node.slot] ?? 0 > 0 }
            ? Rejection("node(s) didn't match pod anti-affinity rules", isFinal: false)
            : Rejection("node(s) didn't satisfy existing pods anti-affinity rules", isFinal: false)
    }
}

/// InterPodAffinity: scores nodes by the affinity and anti-affinity preferences of the pod and of existing pods.
enum PodAffinityScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        let pod = input.pod.traits
        let cluster = input.cluster
        var weighted: [(counts: DomainCounts, weight: Int)] = []
        for term in pod.terms {
            if case .preferred(let weight) = term.kind { weighted.append((cluster.counts(matching: term), weight)) }
        }
        if weighted.isEmpty, input.profile.ignoresPreferredTermsOfExistingPods { return nil }
        for term in cluster.terms(about: pod, where: { $0 != .antiAffinity }) {
            let weight = if case .preferred(let weight) = term.kind { weight } else { input.profile.hardAffinityWeight }
            weighted.append((cluster.counts(carrying: term), weight))
        }
        guard !weighted.isEmpty else { return nil }
        var sums = [Int](repeating: 0, count: nodes.count)
        for (counts, weight) in weighted {
            let counts = counts.snapshot
            for place in nodes.indices { sums[place] += weight * (counts[nodes[place]] ?? 0) }
        }
        let least = sums.min() ?? 0
        return Self.normalized(sums.map { $0 - least })
    }
}

extension ClusterState {
    fileprivate func counts(matching term: AffinityTerm) -> DomainCounts {
        self.counts(.init(query: .matchingAll([term]), topologyKey: term.topologyKey))
    }

    fileprivate func counts(carrying term: AffinityTerm) -> DomainCounts {
        self.counts(.init(query: .carrying(term), topologyKey: term.topologyKey))
    }

    /// The terms of other pods that match this one.
    fileprivate func terms(about pod: PodTraits, where isWanted: (AffinityTerm.Kind) -> Bool) -> [AffinityTerm] {
        let namespaces = self.index.namespaces
        return self.index.terms.elements.filter { isWanted($0.kind) && $0.matches(pod, namespaces: namespaces) }
    }
}
