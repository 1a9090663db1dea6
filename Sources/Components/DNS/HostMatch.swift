/// The hosts and ports of a Service that a name selects: all, one endpoint's (`db-0.db`), or one port's
/// (`_sql._tcp.db`).
struct HostMatch {
    let service: ZoneEntry
    /// The slices whose endpoints are the hosts; nil if those are the Service's ClusterIPs.
    let slices: [ZoneEntry]?
    /// The labels before the Service's name.
    let prefix: ArraySlice<UInt8>
    /// True if `prefix` names a port, and not an endpoint.
    let isOfPort: Bool

    /// The number of pairs of a host and a port, among which SRV records share their weight. A host without a port
    /// counts once, as in CoreDNS.
    var targetCount: Int {
        var count = 0
        self.forEachPart { part in
            count += self.hosts(of: part).count { _ in true } * max(1, self.ports(of: part).count { _ in true })
        }
        return count
    }

    /// Calls `body` with each selected host, and with the Service or slice that has it.
    func forEachHost(_ body: (ZoneEntry.Item, ZoneEntry) -> Void) {
        self.forEachPart { part in
            for host in self.hosts(of: part) { body(host, part) }
        }
    }

    /// The selected ports of a Service or slice.
    func ports(of part: ZoneEntry) -> ZoneEntry.Items { part.items(.port, named: self.isOfPort ? self.prefix : nil) }

    /// True if a Service or slice has a selected port.
    func hasPort(_ part: ZoneEntry) -> Bool { self.ports(of: part).contains { _ in true } }

    private func hosts(of part: ZoneEntry) -> ZoneEntry.Items {
        part.items(.host, named: self.isOfPort ? nil : self.prefix)
    }

    private func forEachPart(_ body: (ZoneEntry) -> Void) {
        func visit(_ part: ZoneEntry) {
            if !self.isOfPort || self.hasPort(part) { body(part) }
        }
        if let slices { slices.forEach(visit) } else { visit(self.service) }
    }
}
