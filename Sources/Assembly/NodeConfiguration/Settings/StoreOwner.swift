internal import Core
package import Store

/// The record in an external etcd of the cluster that owns it. Its text is the cluster's ID, followed during and after
/// a move by words that tell a reader with `etcdctl` the state.
package struct StoreOwner: Equatable {
    /// The use that the cluster makes of the etcd.
    package enum State: Equatable {
        case serving
        case filling
        /// The objects have moved to the built-in store of this node.
        case left(for: String)

        /// The predicate of a sentence about the etcd; empty while it serves.
        var words: String {
            switch self {
            case .serving: ""
            case .filling: "is being filled from the built-in store"
            case .left(let node): "was left for the built-in store of \(node)"
            }
        }
    }

    /// The record's key in etcd.
    package static let key = Array("/martlet/cluster-id".utf8)

    package let clusterID: String
    package let state: State

    package init(_ clusterID: String, _ state: State = .serving) {
        self.clusterID = clusterID
        self.state = state
    }

    package init(_ stored: StoredValue) {
        let (id, words) = String(decoding: stored.value, as: UTF8.self).cut(at: " ")
        let known = [State.serving, .filling].first { $0.words == words ?? "" }
        self.init(id, known ?? .left(for: words?.parts(" ").last ?? ""))
    }

    var bytes: [UInt8] { Array("\(self.clusterID) \(self.state.words)".trimmed.utf8) }

    /// Returns nil if no cluster has claimed the etcd.
    package static func read(from etcd: any KeyValueStore) async throws -> StoreOwner? {
        try await etcd.get(Self.key).value.map { StoreOwner($0) }
    }

    /// Replaces the etcd's record.
    package func write(to etcd: any KeyValueStore) async throws { _ = try await etcd.put(Self.key, self.bytes) }
}
