/// The stale UDP conntrack entries to delete after a change, so that clients reach a live endpoint.
///
/// TCP clients notice that an endpoint is gone; UDP clients would go on sending to where the kernel remembers.
enum StaleConnections {
    /// The connections through one port of a service that went to one endpoint.
    struct Flow: Hashable, Comparable {
        /// Nil for a node port, which all addresses of the node have.
        var address: String?
        var port: UInt16
        var endpoint: String?

        static func < (left: Flow, right: Flow) -> Bool {
            (left.address ?? "", left.port, left.endpoint ?? "")
                < (right.address ?? "", right.port, right.endpoint ?? "")
        }

        /// The arguments of `conntrack` that delete it.
        var arguments: [String] {
            ["-D", "-p", "udp", "--orig-port-dst", "\(self.port)"]
                + (self.address.map { ["--orig-dst", $0] } ?? []) + (self.endpoint.map { ["--reply-src", $0] } ?? [])
        }
    }

    /// The flows that `new` makes stale: endpoints that are gone, and services that had none and now have some.
    static func flows(from old: [ServicePort], to new: [ServicePort]) -> [Flow] {
        let next = Dictionary(grouping: new.filter { $0.transport == .udp }, by: Self.key)
        let previous = Dictionary(grouping: old.filter { $0.transport == .udp }, by: Self.key)
        var flows: Set<Flow> = []
        for port in old where port.transport == .udp {
            let remaining = Set(next[Self.key(port)]?.flatMap(\.endpoints).map(\.address) ?? [])
            for endpoint in port.endpoints where !remaining.contains(endpoint.address) {
                flows.formUnion(Self.flows(of: port, to: endpoint.address))
            }
        }
        for port in new where port.transport == .udp && !port.endpoints.isEmpty {
            guard previous[Self.key(port)]?.contains(where: { !$0.endpoints.isEmpty }) != true else { continue }
            flows.formUnion(Self.flows(of: port, to: nil))
        }
        return flows.sorted()
    }

    private static func flows(of port: ServicePort, to endpoint: String?) -> [Flow] {
        let addresses = port.clusterAddresses + port.externalAddresses
        return addresses.map { Flow(address: $0, port: port.port, endpoint: endpoint) }
            + (port.nodePort.map { [Flow(address: nil, port: $0, endpoint: endpoint)] } ?? [])
    }

    private static func key(_ port: ServicePort) -> String {
        "\(port.namespace)/\(port.service)/\(port.port)"
    }
}
