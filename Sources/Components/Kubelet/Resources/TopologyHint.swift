/// A set of NUMA nodes from which a resource can be allocated. `nodes` is nil if any nodes will do.
struct TopologyHint: Hashable, Sendable {
    var nodes: NUMAMask?
    /// True if no smaller set of nodes has enough of the resource.
    var isPreferred: Bool

    /// Returns a hint for every subset of the nodes from which a resource can be allocated.
    /// - Parameter isEnough: whether the nodes have enough of the resource, free or not.
    /// - Parameter isPossible: whether it can be allocated from them now.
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
