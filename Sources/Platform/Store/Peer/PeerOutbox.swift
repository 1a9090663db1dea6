internal import Raft

/// The outgoing transport for peer messages. Never blocks; undeliverable messages are dropped, since Raft retries.
protocol PeerOutbox: Sendable {
    /// Sends messages, each to the member it names.
    func send(_ messages: [RaftMessage])
    /// Updates the members and their peer URLs.
    func update(_ members: [Etcd.Member])
    /// True if the member was removed from the cluster; its messages are ignored.
    func isRemoved(_ id: NodeID) -> Bool
}
