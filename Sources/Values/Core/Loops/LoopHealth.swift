/// The state of a `Loop`, as `martlet status`, the health endpoint and the metrics show it.
package struct LoopHealth: Codable, Hashable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case name
        case stuckSince
        // Other releases read and write this key, in a node's files and in its status.
        case blocker = "obstacle"
    }

    /// The names of its component and of itself: `kubelet/eviction`.
    package var name: String
    /// The time since which it has made no progress, in seconds since the epoch; nil unless it is stuck.
    package var stuckSince: Int64?
    /// The thing that a stuck loop waits for, or its last failure; nil if it has reported none.
    package var blocker: String?

    package init(name: String, stuckSince: Int64? = nil, blocker: String? = nil) {
        self.name = name
        self.stuckSince = stuckSince
        self.blocker = blocker
    }

    package var isStuck: Bool { self.stuckSince != nil }
}

extension [LoopHealth] {
    /// Each name once, in order, with its worst state: that of the loop that has been stuck for longest.
    package var worstByName: [LoopHealth] {
        let named = self.map { ($0.name, $0) }
        let worst = Dictionary(named) { $1.stuckSince ?? .max < $0.stuckSince ?? .max ? $1 : $0 }
        return worst.values.sorted { $0.name < $1.name }
    }
}
