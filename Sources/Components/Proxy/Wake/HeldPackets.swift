internal import Core
internal import KubernetesClient

/// The first packets of the connections that wait for a Service to wake. Pure.
///
/// To drop one only delays its connection, because the client sends it again.
struct HeldPackets {
    /// The limit for each Service. Only half of the queue is filled, so that every Service can still be woken.
    static let packetsMax = 256
    /// The time for which a packet is held. In their first minute, clients repeat it at shorter intervals.
    static let holdTime = Duration.seconds(35)

    private var held: [ObjectKey: [Frontend: [(id: UInt32, deadline: Instant)]]] = [:]
    private var count = 0

    /// Takes new packets, and returns the verdicts that are due and the Services that packets ask for.
    /// - Parameter routes: the routes that the kernel has now.
    mutating func step(
        arrivals: [PacketQueue.Packet],
        routes: [Frontend: ServiceRoute],
        now: Instant
    ) -> (verdicts: [(id: UInt32, verdict: PacketQueue.Verdict)], wanted: Set<ObjectKey>) {
        var verdicts: [(id: UInt32, verdict: PacketQueue.Verdict)] = []
        var wanted = Set(self.held.keys)
        for packet in arrivals {
            var nodePort = packet.destination
            nodePort?.address = nil
            let route = packet.destination.flatMap { routes[$0] } ?? nodePort.flatMap { routes[$0] }
            if let route { wanted.insert(route.port.owner) }
            guard let route, self.hasRoom(for: route.port.owner) else {
                verdicts.append((packet.id, .drop))
                continue
            }
            self.held[route.port.owner, default: [:]][route.frontend, default: []]
                .append((packet.id, now + Self.holdTime))
            self.count += 1
        }
        for (service, frontends) in self.held {
            for (frontend, packets) in frontends {
                let isHeld = routes[frontend]?.port.isHeld == true
                let due = packets.prefix { !isHeld || $0.deadline <= now }
                guard !due.isEmpty else { continue }
                verdicts += due.map { ($0.id, isHeld ? .drop : .retry) }
                self.held[service]?[frontend] = due.count < packets.count ? Array(packets[due.count...]) : nil
                self.count -= due.count
            }
            if self.held[service]?.isEmpty == true { self.held[service] = nil }
        }
        return (verdicts, wanted)
    }

    private func hasRoom(for service: ObjectKey) -> Bool {
        let own = self.held[service]?.values.reduce(0) { $0 + $1.count } ?? 0
        return own < Self.packetsMax && self.count < PacketQueue.capacity / 2
    }
}
