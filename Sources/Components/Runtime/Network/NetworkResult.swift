internal import Documents

/// The CNI result of attaching a pod to a network.
struct NetworkResult: Codable, Hashable, Sendable {
    /// The pod's addresses, the primary one first, without prefix lengths.
    var addresses: [String]
    /// The answer of the last plugin, which DEL and later plugins get to see.
    var result: JSONValue
    /// The network list that was used. It is kept because DEL must undo the ADD even after the files have changed.
    var list: NetworkList
    /// The host network resources that the pod depended on when it was attached; nil if unknown.
    var anchors: Set<String>?
}

/// A CNI network configuration list (CNI specification, section 1).
struct NetworkList: Codable, Hashable, Sendable {
    var name: String
    var version: String
    var plugins: [JSONValue]
}

/// The pod that a network is made for.
struct NetworkPod: Hashable, Sendable {
    var sandboxID: String
    var name: String
    var namespace: String
    var uid: String
    /// The file that pins the pod's network namespace.
    var path: String
    /// The addresses that the pod had before and should get again.
    var addresses: [String] = []
    /// See `NetworkCapabilities`.
    var capabilities: [String: JSONValue] = [:]
}
