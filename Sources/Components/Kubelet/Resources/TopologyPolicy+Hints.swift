extension TopologyPolicy {
    /// Merges the topology hints of all resources into the one to allocate by, and decides whether the container is
    /// admitted.
    /// - Parameter resources: the hints of each resource that has a preference; empty if it cannot be allocated.
    func decide(_ resources: [[TopologyHint]], nodes: [Int]) -> (hint: TopologyHint, isAdmitted: Bool) {
        let all = NUMAMask(nodes)
        guard self != .none else { return (TopologyHint(nodes: nil, isPreferred: false), true) }
        var hints = resources.map { $0.isEmpty ? [TopologyHint(nodes: nil, isPreferred: false)] : $0 }
        if self == .singleNode {
            hints = hints.map { hints in
                hints.filter { $0.isPreferred && ($0.nodes.map { $0.count == 1 } ?? true) }
            }
        }
        let best = Self.merge(hints, all)
        var hint = best
        // A hint that spans all nodes is no restriction.
        if self == .singleNode, hint.nodes == all { hint.nodes = nil }
        return (hint, self == .bestEffort ? true : best.isPreferred)
    }

    /// Returns the best of all combinations of one hint per resource.
    private static func merge(_ resources: [[TopologyHint]], _ all: NUMAMask) -> TopologyHint {
        var best = TopologyHint(nodes: all, isPreferred: resources.isEmpty)
        let leastCount = resources.compactMap { hints in hints.compactMap { $0.nodes?.count }.min() }.max() ?? 0
        func visit(_ index: Int, nodes: NUMAMask, isPreferred: Bool) {
            guard !nodes.isEmpty else { return }
            guard index < resources.count else {
                let candidate = TopologyHint(nodes: nodes, isPreferred: isPreferred)
                if Self.isBetter(candidate, than: best, leastCount: leastCount) { best = candidate }
                return
            }
            for hint in resources[index] {
                visit(
                    index + 1,
                    nodes: hint.nodes.map(nodes.intersection) ?? nodes,
                    isPreferred: isPreferred && hint.isPreferred
                )
            }
        }
        if !resources.isEmpty { visit(0, nodes: all, isPreferred: true) }
        return best
    }

    /// Compares two hints. Preferred hints win, then narrower ones. Among hints that are not preferred, the one closest
    /// to the minimum number of nodes needed wins.
    private static func isBetter(_ candidate: TopologyHint, than best: TopologyHint, leastCount: Int) -> Bool {
        guard let mine = candidate.nodes, let other = best.nodes else { return false }
        if candidate.isPreferred != best.isPreferred { return candidate.isPreferred }
        if candidate.isPreferred || other.count > leastCount { return mine.isNarrower(than: other) }
        if other.count == leastCount { return mine.count == leastCount && mine.isNarrower(than: other) }
        if mine.count != other.count { return mine.count <= leastCount && mine.count > other.count }
        return mine.isNarrower(than: other)
    }
}
