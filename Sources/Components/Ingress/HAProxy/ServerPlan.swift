internal import Core

/// The servers of all backends.
///
/// Every backend has its own copy of its Service's endpoints, and tenants choose the number of both. So their total is
/// limited, and shared fairly among the namespaces and, within each, among its backends.
struct ServerPlan: Equatable, Sendable {
    /// The limit on servers. With the spare servers, it amounts to about 500 MB of HAProxy's memory.
    static let serversMax = 50_000

    /// A sentence for each namespace that has endpoints left out.
    private(set) var omissions: [String] = []
    /// The backends whose endpoints are not known yet. A running HAProxy keeps their servers.
    private(set) var unknown: Set<ServiceBackend> = []
    private var servers: [ServiceBackend: [ServerAddress]] = [:]

    /// - Parameters:
    ///   - services: the Service of each backend, repeated if it has several backends.
    ///   - isUsable: false for an endpoint to which no request may go.
    init(
        for services: [ServiceBackend],
        endpoints: (ServiceBackend) -> [EndpointGroup]?,
        isUsable: (ServerAddress) -> Bool = { _ in true }
    ) {
        var groups: [ServiceBackend: [EndpointGroup]] = [:]
        for service in services where groups[service] == nil {
            let found = endpoints(service)
            if found == nil { self.unknown.insert(service) }
            groups[service] = EndpointGroup.waking(service, unless: found ?? [])
        }
        let counts = groups.mapValues { $0.reduce(0) { $0 + $1.addresses.count } }
        let demands = Dictionary(grouping: services, by: \.namespace).mapValues { $0.map { counts[$0] ?? 0 } }
        let share = FairShares(of: Self.serversMax, among: demands.mapValues { $0.reduce(0, +) }).limit
        var limits: [String: Int] = [:]
        for (namespace, counts) in demands.sorted(by: { $0.key < $1.key }) {
            let byBackend = Dictionary(uniqueKeysWithValues: zip(counts.indices, counts))
            // The routing table limits the backends, so that each can have one server.
            let limit = max(FairShares(of: share, among: byBackend).limit, 1)
            limits[namespace] = limit
            guard counts.contains(where: { $0 > limit }) else { continue }
            self.omissions.append(
                "the routes to Services of the namespace \(namespace) exceed its share of \(Self.serversMax) "
                    + "endpoints, so that each uses only some of its endpoints"
            )
        }
        for (service, groups) in groups {
            let all = groups.lazy.flatMap { group in
                group.addresses.lazy.map { ServerAddress(address: $0, port: group.port) }
            }
            let chosen = Set(all.prefix(limits[service.namespace] ?? 1)).filter { service.mayBeIngress || isUsable($0) }
            self.servers[service] = chosen.sorted { ($0.address.number, $0.port) < ($1.address.number, $1.port) }
        }
    }

    /// The servers for a Service, in a fixed order.
    subscript(service: ServiceBackend) -> [ServerAddress] { self.servers[service] ?? [] }
}
