/// NUMA nodes from which a resource can be had; nil when it does not matter from which.
struct TopologyHint: Hashable, Sendable {
    var nodes: NUMAMask?
    /// It cannot be had from fewer nodes.
    var isPreferred: Bool

    /// From which of the nodes something can be had.
    /// - Parameter isEnough: whether the nodes have as much of it as is wanted, free or not.
    /// - Parameter isPossible: whether it can be had from them now.
    static func all(
        of nodes: [Int],
        isEnough: (NUMAMask) -> Bool,
        isPossible: (NUMAMask) -> Bool
    ) -> [TopologyHint] {
        let choices = NUMAMask.choices(of: nodes)
        let leastCount = choices.filter(isEnough).map(\.count).min()
        return choices.filter(isPossible).map { TopologyHint(nodes: $0, isPreferred: $0.count == leastCount) }
    }
}
