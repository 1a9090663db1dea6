extension TopologyPolicy {
    /// Merges the topology hints of all resources into the one to allocate by, and decides whether the container is
    /// admitted.
    /// - Parameter resources: for each resource that cares, where it can be had; none when it cannot be had at all.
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
        // What spans all nodes narrows nothing down.
        if self == .singleNode, hint.nodes == all { hint.nodes = nil }
        return (hint, self == .bestEffort ? true : best.isPreferred)
    }

    /// The best of all ways to take one hint of each resource.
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

    /// Preferred ones win, then narrow ones; of those that nobody prefers, the ones that come nearest to how many nodes
    /// are needed at least.
    private static func isBetter(_ candidate: TopologyHint, than best: TopologyHint, leastCount: Int) -> Bool {
        guard let mine = candidate.nodes, let other = best.nodes else { return false }
        if candidate.isPreferred != best.isPreferred { return candidate.isPreferred }
        if candidate.isPreferred || other.count > leastCount { return mine.isNarrower(than: other) }
        if other.count == leastCount { return mine.count == leastCount && mine.isNarrower(than: other) }
        if mine.count != other.count { return mine.count <= leastCount && mine.count > other.count }
        return mine.isNarrower(than: other)
    }
}
