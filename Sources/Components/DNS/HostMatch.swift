/// The hosts and ports of a Service that a name selects: all, one endpoint's (`db-0.db`), or one port's
/// (`_sql._tcp.db`).
struct HostMatch {
    /// The most hosts, or pairs of a host and a port, that one answer draws on. No message holds half as many. Without
    /// the limit, a query would cost the product of a Service's hosts and its ports.
    static let candidatesMax = 10_000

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

    /// Calls `body` with each selected host, up to `candidatesMax`.
    func forEachHost(_ body: (ZoneEntry.Item) -> Void) {
        var left = Self.candidatesMax
        self.forEachPart { part in
            for host in self.hosts(of: part).prefix(left) {
                left -= 1
                body(host)
            }
        }
    }

    /// Calls `body` with each pair of a selected host and a selected port, up to `candidatesMax`.
    func forEachTarget(_ body: (_ host: ZoneEntry.Item, _ port: ZoneEntry.Item) -> Void) {
        var left = Self.candidatesMax
        self.forEachPart { part in
            let ports = Array(self.ports(of: part))
            for host in self.hosts(of: part).prefix(left) {
                for port in ports.prefix(left) {
                    left -= 1
                    body(host, port)
                }
            }
        }
    }

    private func ports(of part: ZoneEntry) -> ZoneEntry.Items {
        part.items(.port, named: self.isOfPort ? self.prefix : nil)
    }

    private func hosts(of part: ZoneEntry) -> ZoneEntry.Items {
        part.items(.host, named: self.isOfPort ? nil : self.prefix)
    }

    private func forEachPart(_ body: (ZoneEntry) -> Void) {
        func visit(_ part: ZoneEntry) {
            if !self.isOfPort || self.ports(of: part).contains(where: { _ in true }) { body(part) }
        }
        if let slices { slices.forEach(visit) } else { visit(self.service) }
    }
}
