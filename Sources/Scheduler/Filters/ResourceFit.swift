/// Nodes without room for what the pod asks for.
struct ResourceFit: Filter {
    static let name = "NodeResourcesFit"
    private let requests: ResourceAmounts

    init?(_ pod: ScheduledPod, _ cluster: ClusterState) {
        self.requests = pod.demand.requests
    }

    func rejection(of node: NodeState) -> Rejection? {
        var reasons: [String] = []
        var isFinal = false
        if Int64(node.pods.count) + 1 > node.podsMax { reasons.append("Too many pods") }
        func check(_ name: String, wanted: Int64, has: Int64, free: Int64) {
            guard wanted > 0, wanted > free else { return }
            reasons.append("Insufficient \(name)")
            if wanted > has { isFinal = true }
        }
        let has = node.allocatable
        let free = has - node.requested
        check("cpu", wanted: self.requests.milliCPU, has: has.milliCPU, free: free.milliCPU)
        check("memory", wanted: self.requests.memoryBytes, has: has.memoryBytes, free: free.memoryBytes)
        check("ephemeral-storage", wanted: self.requests.storageBytes, has: has.storageBytes, free: free.storageBytes)
        for (name, amount) in self.requests.others.sorted(by: { $0.key < $1.key }) {
            check(name, wanted: amount, has: has.others[name] ?? 0, free: free.others[name] ?? 0)
        }
        return reasons.isEmpty ? nil : Rejection(reasons, isFinal: isFinal)
    }
}
