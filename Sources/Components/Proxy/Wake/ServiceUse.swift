internal import Core
internal import KubernetesClient

/// The Services that wake on request and are in use on this node. Pure.
///
/// A Service is in use from a new connection on, until a scan of the conntrack table finds none that is open. Scans are
/// costly, so that only a Service that has had no new connection for a while causes one.
struct ServiceUse {
    /// The ports of the Services that wake on request.
    typealias Services = [ObjectKey: [ServicePort]]

    /// The number of names that fit into the annotations of a Lease.
    static let namesMax = 1000

    /// The Services in use, each with the time from which a scan may end its use.
    private var deadlines: [ObjectKey: Instant] = [:]
    private var known: Set<ObjectKey> = []
    private(set) var lastLook: Instant?

    /// Notes that Services are in use. A tenth of their idle time may then pass before the next scan.
    mutating func note(_ keys: some Sequence<ObjectKey>, of services: Services, now: Instant) {
        for key in keys {
            guard let idleTime = services[key]?.first?.idleTime else { continue }
            self.deadlines[key] = now + min(max(idleTime / 10, .seconds(1)), .seconds(60))
        }
    }

    /// Notes the endpoints that the kernel remembers for their new connections. An awake Service that was not watched
    /// without a gap counts as used.
    mutating func look(at used: Set<Conntrack.Peer>, of services: Services, now: Instant) {
        if let last = self.lastLook, now - last >= .seconds(ServiceRules.useSeconds) { self.known = [] }
        let unwatched = services.filter { !self.known.contains($0.key) && !$0.value.allSatisfy(\.isHeld) }
        self.note(Self.owners(of: used, among: services) + unwatched.keys, of: services, now: now)
        self.deadlines = self.deadlines.filter { services[$0.key] != nil }
        self.known = Set(services.keys)
        self.lastLook = now
    }

    func needsScan(at now: Instant) -> Bool { self.deadlines.values.contains { $0 <= now } }

    /// Takes the endpoints that have open connections. They only prolong a use, since a scan may catch a probe.
    mutating func didScan(open: Set<Conntrack.Peer>, of services: Services, now: Instant) {
        self.note(Self.owners(of: open, among: services).filter { self.deadlines[$0] != nil }, of: services, now: now)
        self.deadlines = self.deadlines.filter { $0.value > now }
    }

    /// Returns the names of the Services in use, with commas between them. If they are too many, those that sleep are
    /// preferred, and `*` keeps all others awake.
    func report(on services: Services) -> String {
        var keys = self.deadlines.keys.sorted()
        let isCut = keys.count > Self.namesMax
        if isCut { keys.removeAll { services[$0]?.contains(where: \.isHeld) != true } }
        return (keys.prefix(Self.namesMax).map(\.description) + (isCut ? ["*"] : [])).joined(separator: ",")
    }

    private static func owners(of peers: Set<Conntrack.Peer>, among services: Services) -> [ObjectKey] {
        guard !peers.isEmpty else { return [] }
        return services.filter { _, ports in
            ports.contains { $0.endpoints.contains { peers.contains(.init(address: $0.address, port: $0.port)) } }
        }.map(\.key)
    }
}
