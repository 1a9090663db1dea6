internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// A failure domain: the nodes of one region and zone, by their topology labels. Where many of them are not ready at a
/// time, the network is a likelier cause than the nodes.
struct NodeZone {
    /// A zone's disruption state, by its share of NotReady nodes.
    enum State { case normal, partialDisruption, fullDisruption }

    /// The label of nodes that do not count towards a zone's disruption, such as virtual ones.
    private static let exclusionLabel = "node.kubernetes.io/exclude-disruption"

    /// Nodes by whether they are ready, of the whole cluster and of each zone.
    static let byReadiness = ObjectIndex("readiness") { message in
        let node = CoreV1.Node(underlying: message)
        guard node.metadata.labels[Self.exclusionLabel] == nil else { return [] }
        let isReady = node.status.isReady
        return [Self.indexValue(isReady, in: nil), Self.indexValue(isReady, in: Self.name(of: node))]
    }

    private static func indexValue(_ isReady: Bool, in zone: String?) -> String {
        "\(isReady ? "ready" : "unready")\(zone.map { " in \($0)" } ?? "")"
    }

    /// The region and the zone; nodes without labels share one.
    private static func name(of node: CoreV1.Node) -> String {
        func label(_ name: String) -> String {
            let labels = node.metadata.labels
            return labels["topology.kubernetes.io/\(name)"] ?? labels["failure-domain.beta.kubernetes.io/\(name)"] ?? ""
        }
        return "\(label("region")):\(label("zone"))"
    }

    let name: String
    private let ready: Int
    private let unready: Int
    /// True if no node of the cluster is ready. The control plane is then at fault, so no pods are evicted.
    let isClusterDisrupted: Bool

    /// The zone of a node.
    init(of node: CoreV1.Node, _ world: borrowing World) {
        let nodes = world[CoreV1.Node.resource]
        func count(_ isReady: Bool, in zone: String?) -> Int {
            nodes.count(by: Self.byReadiness.name, Self.indexValue(isReady, in: zone))
        }
        self.name = Self.name(of: node)
        self.ready = count(true, in: self.name)
        self.unready = count(false, in: self.name)
        self.isClusterDisrupted = count(true, in: nil) == 0 && count(false, in: nil) > 0
    }

    func state(_ options: NodeLifecycleOptions) -> State {
        if self.ready == 0, self.unready > 0 { return .fullDisruption }
        let part = Double(self.unready) / Double(max(1, self.ready + self.unready))
        return self.unready > 2 && part >= options.unhealthyZoneThreshold ? .partialDisruption : .normal
    }

    /// Returns the number of nodes per second whose pods may be evicted.
    func evictionRate(_ options: NodeLifecycleOptions) -> Double {
        if self.isClusterDisrupted { return 0 }
        switch self.state(options) {
        // A zone that is completely down is evicted at the normal rate.
        case .normal, .fullDisruption: return options.evictionRate
        case .partialDisruption:
            let isLarge = self.ready + self.unready > options.largeClusterSizeThreshold
            return isLarge ? options.secondaryEvictionRate : 0
        }
    }
}
