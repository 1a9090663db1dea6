internal import Core
internal import Dispatch
internal import KubernetesClient
internal import Linux

/// A node's part in wake on request: it holds the connections to sleeping Services, and finds out which are in use.
///
/// It is confined to the task that writes the service table, so that it always sees the routes that the kernel has.
struct ServiceWaker {
    /// The longest time between two steps.
    static let interval = Duration.seconds(1)
    /// The pause after a scan of the conntrack table, as a multiple of the time that it took.
    private static let scanPauseFactor = 50

    private let queue: PacketQueue
    private var held = HeldPackets()
    private var use = ServiceUse()
    private var nextScan: Instant?

    init(_ queue: PacketQueue) { self.queue = queue }

    /// Lets the packets go whose Services have woken, and returns the report of the Services in use.
    mutating func step(_ maps: ServiceMaps, clock: any WallClock) async throws -> String {
        let now = clock.steady()
        let services = maps.wakingServices
        let (verdicts, wanted) = self.held.step(arrivals: self.queue.take(), routes: maps.routes, now: now)
        for (id, verdict) in verdicts { try self.queue.decide(verdict, on: id) }
        self.use.note(wanted, of: services, now: now)
        // A tick may come early.
        if self.use.lastLook.map({ now - $0 >= Self.interval / 2 }) ?? true {
            self.use.look(at: try Self.usedEndpoints(in: maps), of: services, now: now)
            if self.use.needsScan(at: now), now >= self.nextScan ?? now {
                self.use.didScan(open: try await Self.openEndpoints(in: maps.rules.families), of: services, now: now)
                self.nextScan = now + min((clock.steady() - now) * Self.scanPauseFactor, .seconds(60))
            }
        }
        return self.use.report(on: services)
    }

    private static func usedEndpoints(in maps: ServiceMaps) throws -> Set<Conntrack.Peer> {
        var peers: Set<Conntrack.Peer> = []
        for name in maps.rules.families.map(ServiceRules.usedEndpoints) {
            try NftRequest.scanElements(of: name, in: maps.table) { element in
                let key = NftElement(element, of: name).key
                guard let address = IPAddress(bytes: Array(key.dropLast(4))) else { return }
                peers.insert(.init(address: address, port: key.suffix(4).prefix(2).reduce(0) { $0 << 8 | UInt16($1) }))
            }
        }
        return peers
    }

    /// Returns the responders of the open connections that came through a Service or from the node, as HAProxy's do.
    private static func openEndpoints(in families: [IPFamily]) async throws -> Set<Conntrack.Peer> {
        @Sendable func scan() throws -> Set<Conntrack.Peer> {
            let local = Set(try HostLinks().addresses.compactMap { IPAddress($0) })
            var peers: Set<Conntrack.Peer> = []
            for family in families {
                try Conntrack.scanOpenFlows(family) { flow in
                    guard flow.responder != flow.destination || local.contains(flow.source.address) else { return }
                    peers.insert(flow.responder)
                }
            }
            return peers
        }
        return try await withCheckedThrowingContinuation { continuation in
            DispatchQueue(label: "conntrack").async { continuation.resume(with: Result(catching: scan)) }
        }
    }
}
