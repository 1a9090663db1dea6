/// Data derived from nodes and pods, so that scheduling decisions need not scan all of them.
///
/// Memos and counts are computed on first use. All are dropped when a node is added or removed, or changes its labels
/// or taints, which is rare compared with pod changes.
struct ClusterIndex {
    /// The number of memos, or of counts, at which they are dropped before the next decision.
    private static let entriesMax = 512

    /// The labels of namespaces.
    private(set) var namespaces: [String: [String: String]] = [:]
    /// The affinity terms of all pods that are on a node or nominated to one.
    private(set) var terms = Multiset<AffinityTerm>()
    /// The pod groups, by namespace and traits.
    private var groups: [String: [PodTraits: PodGroup]] = [:]
    private var memos: [NodeMemo.Question: NodeMemo] = [:]
    private var domains: [String: TopologyDomains] = [:]
    private var counts: [DomainCounts.Key: DomainCounts] = [:]

    // MARK: Groups

    /// Adds a member to the group of pods with these traits, and returns the group.
    mutating func join(_ traits: PodTraits) -> PodGroup {
        let group = self.groups[traits.namespace]?[traits] ?? self.makeGroup(traits)
        group.members += 1
        return group
    }

    mutating func leave(_ group: PodGroup) {
        group.members -= 1
        guard group.members == 0 else { return }
        let namespace = group.traits.namespace
        for term in group.traits.terms { self.terms.add(term, times: -1) }
        self.groups[namespace]?[group.traits] = nil
        if self.groups[namespace]?.isEmpty == true { self.groups[namespace] = nil }
    }

    private mutating func makeGroup(_ traits: PodTraits) -> PodGroup {
        let group = PodGroup(traits)
        group.counts = self.counts.values.filter { $0.query.matches(traits, namespaces: self.namespaces) }
        for term in traits.terms { self.terms.add(term, times: 1) }
        self.groups[traits.namespace, default: [:]][traits] = group
        return group
    }

    mutating func setNamespace(_ name: String, labels: [String: String]?) {
        if self.namespaces[name] != labels, self.groups[name] != nil { self.dropCounts() }
        self.namespaces[name] = labels
    }

    // MARK: Memos and counts

    mutating func memo(
        _ question: NodeMemo.Question,
        nodes: [NodeState],
        compute: @escaping (NodeState) -> Int32
    ) -> NodeMemo {
        if let known = self.memos[question] { return known }
        let memo = NodeMemo(nodes: nodes, compute: compute)
        self.memos[question] = memo
        return memo
    }

    mutating func counts(_ key: DomainCounts.Key, nodes: [NodeState]) -> DomainCounts {
        if let known = self.counts[key] { return known }
        let domains = self.domains[key.topologyKey] ?? TopologyDomains(key: key.topologyKey, nodes: nodes)
        self.domains[key.topologyKey] = domains
        let counts = DomainCounts(key, domains: domains, nodes: nodes)
        var searched = Array(self.groups.values)
        if case .selected(_, let namespace) = key.query { searched = [self.groups[namespace] ?? [:]] }
        for group in searched.lazy.flatMap(\.values) where key.query.matches(group.traits, namespaces: self.namespaces)
        {
            group.counts.append(counts)
            for (node, pods) in group.nodes.counts { counts.add(pods, on: node) }
        }
        self.counts[key] = counts
        return counts
    }

    /// Keeps the index within its limit. Not during a decision, whose plugins hold on to their counts.
    mutating func trim() {
        if self.memos.count > Self.entriesMax { self.memos = [:] }
        if self.counts.count > Self.entriesMax { self.dropCounts() }
    }

    mutating func nodesChanged() {
        self.memos = [:]
        self.dropCounts()
    }

    mutating func dropMemos(where isStale: (NodeMemo.Question) -> Bool) {
        self.memos = self.memos.filter { !isStale($0.key) }
    }

    private mutating func dropCounts() {
        guard !self.counts.isEmpty else { return }
        self.counts = [:]
        self.domains = [:]
        for group in self.groups.values.lazy.flatMap(\.values) { group.counts = [] }
    }
}
