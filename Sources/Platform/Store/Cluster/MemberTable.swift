internal import Raft
internal import Synchronization

/// The member list with names and URLs, as in the state, shared by all threads.
final class MemberTable: Sendable {
    private struct State {
        var members: [NodeID: Etcd.Member] = [:]
        var removed: Set<NodeID> = []
    }

    private let state = Mutex(State())

    /// The members, by ascending identifier.
    var members: [Etcd.Member] {
        self.state.withLock { state in state.members.values.sorted { $0.id < $1.id } }
    }

    /// A member's record; nil if it is not in the cluster.
    func member(_ id: NodeID) -> Etcd.Member? {
        self.state.withLock { $0.members[id] }
    }

    /// True if the member was removed from the cluster.
    func isRemoved(_ id: NodeID) -> Bool {
        self.state.withLock { $0.removed.contains(id) }
    }

    /// Stores a member's record from the state. An empty record means that the member was removed.
    func set(_ record: [UInt8], of id: NodeID) throws(WireError) {
        let member = record.isEmpty ? nil : try Etcd.Member(protobuf: record)
        self.state.withLock { state in
            state.members[id] = member
            // A removed member returns only when a new cluster is forced.
            if member == nil { state.removed.insert(id) } else { state.removed.remove(id) }
        }
    }
}
