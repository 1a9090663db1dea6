internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// The zones that a Service's ready endpoints shall serve, by `trafficDistribution` or Topology Aware Routing.
enum TopologyHints {
    static let zoneLabel = "topology.kubernetes.io/zone"
    /// The maximum expected load of an endpoint, as a multiple of its even share.
    private static let overloadMax = 1.2

    /// The part of a Node that hints depend on.
    struct NodeShare: Equatable {
        var zone: String?
        /// The allocatable CPU in millicores; nil for a node that does not count.
        var milliCPU: Int64?

        init(_ node: CoreV1.Node) {
            let labels = node.metadata.labels
            let isWorker = ["control-plane", "master"].allSatisfy { labels["node-role.kubernetes.io/\($0)"] == nil }
            self.zone = labels[TopologyHints.zoneLabel]
            let processors = node.status.allocatable["cpu"]?.amount
            self.milliCPU = node.status.isReady && isWorker ? processors?.milliValue ?? 0 : nil
        }
    }

    private static let byUse = ObjectIndex("hints") { Self.areWanted(by: CoreV1.Service(underlying: $0)) ? [""] : [] }

    /// The watch of nodes, which queues the Services that want hints.
    static let watches: [Watch<ObjectKey>] = [
        .reading(CoreV1.Service.self, indexes: [Self.byUse]),
        Watch(CoreV1.Node.resource) { change, world in
            let services = world.list(CoreV1.Service.self, by: Self.byUse, "")
            guard !services.isEmpty else { return [] }
            let shares = [change.old, change.new].map { $0.map { NodeShare(CoreV1.Node(underlying: $0)) } }
            return shares[0] == shares[1] ? [] : services.map { ObjectKey($0.metadata) }
        },
    ]

    /// The hinted zone of each ready endpoint, by its pod's uid; empty where hints would overload some.
    /// - Parameter zones: the zones of nodes by their names.
    static func zones(
        of endpoints: [PodEndpoint],
        for service: CoreV1.Service,
        zones: [String: String],
        in world: borrowing World
    ) -> [String: String] {
        guard Self.areWanted(by: service) else { return [:] }
        var own: [String: String] = [:]
        let ready = endpoints.filter(\.isReady)
        for endpoint in ready { own[endpoint.target.uid] = zones[endpoint.nodeName] }
        guard Self.isAutomatic(service) else { return own }
        guard ready.allSatisfy({ own[$0.target.uid] != nil }) else { return [:] }
        var capacity: [String: Double] = [:]
        for share in world.list(CoreV1.Node.self).map(NodeShare.init) {
            guard let milliCPU = share.milliCPU else { continue }
            guard let zone = share.zone, milliCPU > 0 else { return [:] }
            capacity[zone, default: 0] += Double(milliCPU)
        }
        return Self.spread(own, over: capacity)
    }

    /// True if each ready endpoint shall also serve its own node (KEP-3015).
    static func nameNodes(for service: CoreV1.Service) -> Bool {
        service.spec.trafficDistribution == "PreferSameNode" && !Self.isAutomatic(service)
    }

    private static func areWanted(by service: CoreV1.Service) -> Bool {
        ["PreferClose", "PreferSameZone", "PreferSameNode"].contains(service.spec.trafficDistribution ?? "")
            || Self.isAutomatic(service)
    }

    /// True if the Service asks for Topology Aware Routing. The older annotation takes precedence.
    private static func isAutomatic(_ service: CoreV1.Service) -> Bool {
        let annotations = service.metadata.annotations
        let mode =
            annotations["service.kubernetes.io/topology-aware-hints"]
            ?? annotations["service.kubernetes.io/topology-mode"]
        return mode == "Auto" || mode == "auto"
    }

    /// Assigns endpoints to zones in proportion to their CPU capacity, preferring each zone's own endpoints.
    private static func spread(_ own: [String: String], over capacity: [String: Double]) -> [String: String] {
        let names = capacity.keys.sorted()
        let total = capacity.values.reduce(0, +)
        let shares = names.map { (capacity[$0] ?? 0) / total * Double(own.count) }
        var quotas = shares.map { Int(($0 / Self.overloadMax).rounded(.up)) }
        let spare = own.count - quotas.reduce(0, +)
        guard names.count > 1, spare >= 0 else { return [:] }
        for _ in 0..<spare {
            let neediest = names.indices.max { shares[$0] - Double(quotas[$0]) < shares[$1] - Double(quotas[$1]) }
            quotas[neediest ?? 0] += 1
        }
        var hints: [String: String] = [:]
        for isOwnZone in [true, false] {
            for (uid, zone) in own.sorted(by: { $0.key < $1.key }) where hints[uid] == nil {
                let place = names.indices.first { quotas[$0] > 0 && (!isOwnZone || names[$0] == zone) }
                guard let place else { continue }
                quotas[place] -= 1
                hints[uid] = names[place]
            }
        }
        return hints
    }
}
