internal import Core
internal import Linux

/// The UDP conntrack entries to delete after a change, so that clients reach a live endpoint.
///
/// TCP clients notice that an endpoint is gone, but UDP clients would keep sending to the endpoint in their conntrack
/// entry. Entries are compared with the current state rather than with the change, so none is missed after a failure or
/// a restart.
struct StaleConnections {
    /// The frontends whose entries are examined.
    var frontends: Set<Frontend>
    var routes: [Frontend: ServiceRoute]
    /// The addresses at which node ports are served, apart from loopback.
    var nodeAddresses: Set<IPAddress>

    /// True if a port has lost an endpoint, or has got its first: packets that came before were not translated.
    static func mayArise(from old: ServicePort?, to new: ServicePort?) -> Bool {
        guard let old, let new, !old.endpoints.isEmpty else { return true }
        return !Self.peers(of: old).isSubset(of: Self.peers(of: new))
    }

    /// Returns the UDP frontends of the table in the kernel, whose Services may have been deleted while no proxy ran.
    static func frontends(in table: NftTable, families: [IPFamily]) throws(SyscallError) -> [Frontend] {
        var frontends: [Frontend] = []
        for family in families {
            for name in [ServiceCollection.services, .nodePorts].map({ $0.name(in: family) }) {
                try NftRequest.scanElements(of: name, in: table) { element in
                    let frontend = Frontend(key: NftElement(element, of: name).key, family: family)
                    if let frontend, frontend.transport == .udp { frontends.append(frontend) }
                }
            }
        }
        return frontends
    }

    /// Deletes the stale entries, and returns their number in each family.
    static func sweep(_ maps: ServiceMaps) throws(SyscallError) -> [IPFamily: Int] {
        let addresses = maps.unswept.contains { $0.address == nil } ? try HostLinks().addresses : []
        let stale = StaleConnections(
            frontends: maps.unswept,
            routes: maps.routes,
            nodeAddresses: Set(addresses.compactMap { IPAddress($0) })
        )
        var counts: [IPFamily: Int] = [:]
        for family in IPFamily.allCases where maps.unswept.contains(where: { $0.family == family }) {
            counts[family] = try Conntrack.delete(family, transport: .udp, where: stale.contains)
        }
        return counts
    }

    /// True for a UDP flow through one of the frontends that does not lead to a serving endpoint.
    func contains(_ flow: Conntrack.Flow) -> Bool {
        let address = flow.destination.address
        var frontend = Frontend(family: address.family, address: address, transport: .udp, port: flow.destination.port)
        if self.routes[frontend] == nil, !self.frontends.contains(frontend) {
            guard self.nodeAddresses.contains(address) || address.specialRange == .loopback else { return false }
            frontend.address = nil
        }
        guard self.frontends.contains(frontend) else { return false }
        guard let route = self.routes[frontend] else { return flow.responder != flow.destination }
        return !route.port.endpoints.contains { $0.port == flow.responder.port && $0.address == flow.responder.address }
    }

    private static func peers(of port: ServicePort) -> Set<Conntrack.Peer> {
        Set(port.endpoints.map { Conntrack.Peer(address: $0.address, port: $0.port) })
    }
}
